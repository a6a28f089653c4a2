// Pictures of the stage as files: as it is drawn now, or as a short film. Fetched when
// somebody asks for one.

import { MeasuredSvg } from "./draw/svg.js";
import { download } from "./element.js";

/** @typedef {import("./draw/stage.js").Stage} Stage */

const filmMillis = 10_000;
const filmRate = 30; // pictures a second

/** @type {Record<string, (stage: Stage, title: string, sequence?: import("./draw/sequence.js").SequenceView) => Promise<Blob | null>>} */
const makers = {
  png: ({ canvas }) => new Promise((done) => canvas.toBlob(done, "image/png")),
  async svg(stage, title) {
    const view = stage.view();
    if (!view || view.plan.grid) return null; // a field of pixels has no lines to draw
    const c = new MeasuredSvg();
    // Its own class, with all that it has loaded: this file does not bring another one.
    const Near = /** @type {typeof import("./draw/near.js").Near} */ (stage.near.constructor);
    new Near().paint(/** @type {any} */ (c), { ...view, dpr: 1 });
    return new Blob([c.toSvg(view.w, view.h, title)], { type: "image/svg+xml" });
  },
  async sequence(_stage, title, sequence) {
    if (!sequence) return null;
    const c = new MeasuredSvg();
    const { w, h } = sequence.paintOn(/** @type {any} */ (c));
    return new Blob([c.toSvg(w, h, title)], { type: "image/svg+xml" });
  },
  webm: ({ canvas }) =>
    new Promise((done) => {
      const film = new MediaRecorder(canvas.captureStream(filmRate), { mimeType: "video/webm" });
      /** @type {Blob[]} */
      const parts = [];
      film.ondataavailable = ({ data }) => parts.push(data);
      film.onstop = () => done(new Blob(parts, { type: "video/webm" }));
      film.start();
      setTimeout(() => film.stop(), filmMillis);
    }),
};

/**
 * Saves what the stage shows, or the sequence view.
 * @param {Stage} stage @param {string} kind "png", "svg", "webm" or "sequence" @param {string} title @param {import("./draw/sequence.js").SequenceView} [sequence]
 * @returns {Promise<boolean>} false: this browser, or this lab, has no such picture
 */
export async function savePicture(stage, kind, title, sequence) {
  const blob = await makers[kind](stage, title, sequence).catch(() => null);
  if (!blob) return false;
  download(kind === "sequence" ? `${title}-sequence.svg` : `${title}.${kind}`, blob);
  return true;
}
