// What an embedded lab shows before it is started. For a run that the site has a
// recording of, that is its beginning, which moves each time that it comes into
// view; for any other, what will run, in words. No engine is downloaded for it.

import { fill, say } from "./draw/language.js";
import { make } from "./element.js";
import { Recording } from "./recording.js";
import { setting } from "./setting.js";

/** @typedef {import("./setting.js").Lab} Lab */

const unknown = { en: "There is no lab “%s” here.", zh: "这里没有名为“%s”的实验。" };

export class Poster {
  /**
   * @param {HTMLElement} host lies over the stage
   * @param {object} page
   * @param {ArrayBuffer | null} page.file the recording, if there is one
   * @param {boolean} page.still whether the visitor asked for less motion: one picture has to do
   * @param {(frame: Uint8Array) => void} page.show
   */
  constructor(host, { file, still, show }) {
    this.host = host;
    this.file = file;
    this.still = still;
    this.show = show;
    /** @type {Recording | null} */
    this.recording = null;
  }

  /** Tells what will run, where no picture does. @param {Lab | undefined} lab @param {string} link */
  name(lab, link) {
    const title = lab ? say(lab.title) : fill(unknown, link.split("?")[0]);
    if (!this.file) this.host.replaceChildren(make("h1", "", title), make("p", "", ...settings(lab, link)));
  }

  /** Plays the recorded beginning. */
  play() {
    this.stop();
    if (!this.file) return;
    this.recording = new Recording({ now: () => 0, show: this.show, seek: () => {} });
    this.recording.play(this.file, this.still ? -Infinity : undefined);
  }

  stop() {
    this.recording?.end();
  }
}

/** What the link sets. @param {Lab | undefined} lab @param {string} link */
function settings(lab, link) {
  const spans = [];
  for (const [name, value] of new URLSearchParams(link.split("?")[1])) {
    const [label, shown] = lab ? setting(lab, name, value) : [];
    if (label) spans.push(make("span", "", `${label} `, make("b", "", shown)));
  }
  return spans;
}
