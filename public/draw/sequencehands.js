// Hands on the sequence view: the wheel or two fingers zoom at the place where they
// are, a pointer that is dragged moves through time.

const rollOfStep = 80; // of the wheel, in pixels
const pinchOfStep = 1.5; // by how much two fingers part
const slip = 5; // pixels that a click may move

/**
 * @param {HTMLCanvasElement} canvas
 * @param {{zoom: (steps: number, y: number) => void, drag: (pixels: number) => void, rest: () => void}} does steps: so many times longer; pixels: since the drag began; rest: it is over
 * @returns {{moved: boolean}} moved: what comes now is no click
 */
export function handle(canvas, does) {
  const state = { moved: false };
  /** @type {Map<number, {x: number, y: number}>} */
  const down = new Map();
  let [rolled, apart, began] = [0, 0, 0];
  const spread = () => {
    const [a, b] = [...down.values()];
    return Math.hypot(a.x - b.x, a.y - b.y);
  };
  canvas.addEventListener("wheel", (e) => {
    e.preventDefault();
    rolled += e.deltaY * (e.deltaMode ? 30 : 1) * (e.ctrlKey ? 8 : 1); // a trackpad's pinch comes as a slow wheel with Ctrl
    const steps = Math.trunc(rolled / rollOfStep);
    if (!steps) return;
    rolled -= steps * rollOfStep;
    does.zoom(Math.sign(steps), e.offsetY);
  }, { passive: false });
  canvas.addEventListener("pointerdown", (e) => {
    down.set(e.pointerId, { x: e.offsetX, y: e.offsetY });
    if (down.size === 1) [began, state.moved] = [e.offsetY, false];
    if (down.size === 2) apart = spread();
  });
  canvas.addEventListener("pointermove", (e) => {
    if (e.buttons === 0 && e.pointerType !== "touch") down.delete(e.pointerId); // it came up elsewhere, as under a menu
    if (!down.has(e.pointerId)) return;
    down.set(e.pointerId, { x: e.offsetX, y: e.offsetY });
    if (down.size === 2) {
      state.moved = true;
      const by = spread() / Math.max(1, apart);
      if (by < pinchOfStep && by > 1 / pinchOfStep) return;
      apart = spread();
      const [a, b] = [...down.values()];
      does.zoom(by > 1 ? -1 : 1, (a.y + b.y) / 2);
    } else if (down.size === 1 && (state.moved || Math.abs(e.offsetY - began) > slip)) {
      if (!state.moved) canvas.setPointerCapture(e.pointerId);
      state.moved = true;
      does.drag(e.offsetY - began);
    }
  });
  for (const name of /** @type {const} */ (["pointerup", "pointercancel"])) {
    canvas.addEventListener(name, (e) => {
      if (down.delete(e.pointerId) && state.moved) does.rest();
      for (const { y } of down.values()) began = y; // the finger that is left
    });
  }
  return state;
}
