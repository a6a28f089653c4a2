// A tab, or Present, that was clicked before the page could hear it.

/** Listens from now on. @returns {() => void} clicks it again, once the page is up */
export function keepEarlyClick() {
  let early = "";
  const remember = (/** @type {Event} */ { target }) => {
    early = (target instanceof Element && target.closest(".tab, #present")?.id) || early;
  };
  addEventListener("click", remember);
  return () => {
    removeEventListener("click", remember);
    // A course page that shows everything shows the lesson, where there is room beside the picture.
    const lesson = document.querySelector('#tab-lesson[aria-expanded="false"]');
    if (!early && lesson && /[?&]show=all(&|$)/i.test(location.search) && matchMedia("(min-width: 66rem)").matches) early = lesson.id;
    document.getElementById(early)?.click();
  };
}
