// A canvas that fills its host, as the stage, the chart and the sequence view have one.

/** @param {HTMLElement} host @param {string} role for readers of the screen */
export function canvasIn(host, role) {
  const canvas = document.createElement("canvas");
  canvas.style.cssText = "display:block;position:absolute;inset:0;width:100%;height:100%";
  canvas.setAttribute("role", role);
  if (getComputedStyle(host).position === "static") host.style.position = "relative";
  host.append(canvas);
  return canvas;
}

/**
 * Gives a canvas the size of a stage, if it has another: setting it makes new
 * pixels, which takes as long as to draw a lab's cards.
 * @param {HTMLCanvasElement} canvas @param {number} w @param {number} h in CSS pixels @param {number} dpr
 */
export function sizeCanvas(canvas, w, h, dpr) {
  const [width, height] = [Math.round(w * dpr), Math.round(h * dpr)];
  if (canvas.width !== width) canvas.width = width;
  if (canvas.height !== height) canvas.height = height;
}

/**
 * Calls back when a host's size in device pixels changes. Zoom, or a move to another
 * screen, does that to an embed of a fixed size without any resize.
 * @param {HTMLElement} host @param {() => void} changed
 */
export function watchSize(host, changed) {
  new ResizeObserver(changed).observe(host);
  const watchRatio = () => matchMedia(`(resolution: ${window.devicePixelRatio}dppx)`).addEventListener("change", () => {
    watchRatio();
    changed();
  }, { once: true });
  watchRatio();
}
