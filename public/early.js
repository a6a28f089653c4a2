// A tab, or Present, that was clicked before the page could hear it.

/** Listens from now on. @returns {() => HTMLElement | null} stops listening, and says what was clicked last */
export function keepEarlyClick() {
  let early = "";
  const remember = (/** @type {Event} */ { target }) => {
    early = (target instanceof Element && target.closest(".tab, #present")?.id) || early;
  };
  addEventListener("click", remember);
  return () => {
    removeEventListener("click", remember);
    return document.getElementById(early); // by its id: Go has replaced the element
  };
}
