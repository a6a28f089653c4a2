// The beginning of a lab's own run, for the stage until the engine has come. It
// was recorded from the engine when the site was built: nothing moves that does
// not happen in that run, and the engine goes on where the visitor has got to.

import { decode, frameName } from "./draw/frames.js";
import { fetchFile, unlessStalled } from "./stall.js";

/**
 * The recording of the run that a link names, null if the site has none.
 * @param {string} link without "#"
 * @returns {Promise<ArrayBuffer | null>}
 */
export async function recordingOf(link) {
  const runs = (document.documentElement.dataset.recordings ?? "").split(" ");
  const [run, version = "1"] = (link || runs[0]).split("&v=");
  const lab = run.split("?")[0];
  // As in index.html. A recording holds from its link's version on; a seed without a version means the first.
  const [recorded, since] = (runs.find((each) => each.startsWith(`${lab}?`)) ?? "").split("&v=");
  if (!recorded || !(run === lab || (run === recorded && Number(version) >= Number(since)))) return null;
  try {
    const file = await fetchFile(new URL(`recording-${lab.replace("/", "-")}.cbor`, import.meta.url));
    return await file.arrayBuffer();
  } catch {
    return null;
  }
}

/**
 * A recording, or null if it is late: the engine waits for it, and can do without.
 * @param {Promise<ArrayBuffer | null>} file @returns {Promise<ArrayBuffer | null>}
 */
export const unlessLate = (file) => unlessStalled(file, 10_000).catch(() => null);

/** What a recording holds. */
const onStage = ["scene", "cards", "picture"];

export class Recording {
  /**
   * @param {object} page
   * @param {() => number} page.now the virtual time on the stage, in microseconds
   * @param {(frame: Uint8Array) => void} page.show
   * @param {(at: number) => void} page.seek has the engine go ahead to an instant, if it is not past it
   */
  constructor({ now, show, seek }) {
    this.now = now;
    this.show = show;
    this.seek = seek;
    /** @type {Uint8Array[][]} the frames of each turn; none before the file has come */
    this.turns = [];
    this.every = 0; // milliseconds between two turns
    this.shown = 0; // turns
    /** @type {Uint8Array[]} the engine's cards, while it is behind the stage */
    this.cards = [];
    this.target = -1; // the instant that the engine was sent to
    this.sent = 0; // when that was, in real time
    this.over = false; // the stage is the engine's
    this.end = () => {};
    this.ended = new Promise((resolve) => (this.end = () => resolve((this.over = true))));
  }

  /** There are pictures still to come. */
  get playing() {
    return !this.over && this.shown < this.turns.length;
  }

  /**
   * @param {ArrayBuffer} file
   * @param {number} [began] in real time; -Infinity shows its last picture at once
   * @returns {boolean} whether it is a recording: some hosts send a page for a file that they lack
   */
  play(file, began = performance.now()) {
    try {
      const { every, turns } = decode(new Uint8Array(file));
      this.turns = turns;
      this.every = every / 1000;
    } catch {
      return false;
    }
    const turn = () => {
      const due = Math.floor((performance.now() - began) / this.every);
      while (this.playing && this.shown <= due) this.turns[this.shown++].forEach(this.show);
      if (this.playing) requestAnimationFrame(turn);
    };
    turn();
    return true;
  }

  /**
   * Takes a frame from the engine, and returns what is to be shown now.
   * @param {Uint8Array} frame
   */
  pass(frame) {
    const name = this.over ? "" : frameName(frame);
    if (!onStage.includes(name)) return [frame];
    if (this.turns.length > 0) {
      if (name === "scene") this.#send(0);
      if (name === "cards") this.cards.push(frame);
      if (name !== "picture") return [];
      const { now } = decode(frame);
      if (now < this.now()) {
        // Not while it is on its way: a place that it has passed would take it back.
        if (now >= this.target) this.#send(performance.now() - this.sent);
        return [];
      }
    }
    this.end();
    return [...this.cards, frame];
  }

  /** Sends the engine to where the stage will be when it arrives. @param {number} takes milliseconds, as the last time */
  #send(takes) {
    const turn = this.turns[Math.min(this.shown - 1 + Math.ceil(takes / this.every), this.turns.length - 1)];
    this.target = decode(turn[turn.length - 1]).now;
    this.sent = performance.now();
    this.seek(this.target);
  }
}
