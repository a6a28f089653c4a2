// Whoever drags over a choice selects its words, to copy or to look them up, and has not answered.

const slip = 8; // pixels by which a hand may move in a click
let pressedAt = { x: 0, y: 0 };

addEventListener("mousedown", ({ x, y }) => (pressedAt = { x, y }));

addEventListener(
  "click",
  (event) => {
    if (!(event.target instanceof Element) || !event.target.closest(".question button")) return;
    const isDrag = event.detail > 0 && Math.hypot(event.x - pressedAt.x, event.y - pressedAt.y) > slip; // a key's click has no detail
    if (isDrag && getSelection()?.isCollapsed === false) event.stopPropagation();
  },
  { capture: true },
);
