// A canvas that fills its host, as the stage, the chart and the sequence view have one.

/** @param {HTMLElement} host @param {string} role for readers of the screen */
export function canvasIn(host, role) {
  const canvas = document.createElement("canvas");
  canvas.style.cssText = "display:block;position:absolute;inset:0;width:100%;height:100%";
  canvas.setAttribute("role", role);
  if (getComputedStyle(host).position === "static") host.style.position = "relative";
  if (role === "application") {
    // Orca speaks the focus inside an application, but not on the application itself.
    const around = document.createElement("div");
    around.setAttribute("role", role);
    around.append(canvas);
    host.append(around);
  } else host.append(canvas);
  return canvas;
}

/**
 * Names a canvas that takes keys. Orca keeps the arrows from one that has no text in it.
 * @param {HTMLCanvasElement} canvas @param {string} label its name, then a full stop or a colon, then its keys
 */
export function nameCanvas(canvas, label) {
  const [name] = label.split(/[.:。：]/);
  canvas.setAttribute("aria-label", label);
  if (canvas.textContent === name) return;
  canvas.parentElement?.setAttribute("aria-label", name);
  const text = Object.assign(document.createElement("div"), { textContent: name });
  text.style.visibility = "visible"; // Chromium does not tell of it later, when a hidden canvas is shown
  canvas.replaceChildren(text);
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
