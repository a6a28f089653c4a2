// A click on a lab gives it the keyboard, and the slides around it hear no more keys.
// A presenter's remote control has only Page Up and Page Down: they go back out.

/** What reveal.js calls what the keys do. @type {Record<string, string>} */
const turns = { PageDown: "next", PageUp: "prev", ArrowRight: "right", ArrowLeft: "left" };

/** Hands the keys that turn slides to the page around this one, and the keyboard with them. */
export function passTurns() {
  if (parent === window) return;
  let revealed = false; // this is a frame on a slide of reveal.js
  addEventListener("message", ({ source, data }) => (revealed ||= source === parent && data === "slide:start"));
  addEventListener("keydown", (event) => {
    const { key, target } = event;
    if (!turns[key] || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    const pages = key.startsWith("Page");
    // The controls keep their keys; on a slide only the arrows, which are enough to work them.
    if (!(revealed && pages) && target instanceof Element && target.closest("input, select, #why")) return;
    if (revealed) {
      event.preventDefault();
      parent.postMessage(JSON.stringify({ method: turns[key] }), "*");
    } else if (pages) {
      parent.postMessage({ context: "grapevine", event: "key", key }, "*");
    } else return;
    parent.focus();
  });
}
