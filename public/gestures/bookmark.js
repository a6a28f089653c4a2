// The lesson keeps its scroll position while the visitor is at a field or in another panel.

let read = { title: "", top: 0 };
const lesson = () => document.querySelector('[data-panel="lesson"] .sheet-body');
addEventListener("scroll", ({ target }) => {
  if (target instanceof Element && target === lesson()) read = { title: document.title, top: target.scrollTop };
}, true);
new MutationObserver(() => {
  // In the next frame: steps.js may yet put a line above it.
  if (read.title === document.title) requestAnimationFrame(() => lesson()?.scrollTo(0, read.top));
}).observe(document.documentElement, { attributeFilter: ["data-panel"] });
