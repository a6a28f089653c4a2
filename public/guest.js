// The full page as a guest in somebody else's: it tells that page what happens, does
// what that page asks for, and rests while it is out of view. Its address may also
// ask for a lock: then the visitor plays the run, and changes nothing.

import { encodeCommand } from "./draw/commands.js";
import { decode, frameName } from "./draw/frames.js";
import { say } from "./draw/language.js";
import { addStyle } from "./element.js";
import { fitFrame } from "./fit.js";
import { framed, hearHost, Report, spareHistory, tellHost } from "./host.js";
import { isOn, query } from "./query.js";
import { Rest } from "./rest.js";

const locked = isOn("locked");
const changing = ["open", "act", "import"]; // the commands that change a run

/** The parameters can still be read, and other runs are not offered. */
const lockedStyle = `
  .answer, .without, #left :is(.choices, .heading:has(#all-labs), [type="button"]:not(.plain), section:has(> p.quiet)) { display: none; }
  #left .field { pointer-events: none; opacity: 0.75; }
  #panel a[href^="#"] { pointer-events: none; padding: 0; border: 0; color: inherit; }`;

const words = {
  locked: {
    en: "This run is locked: you can play it, but not change it.",
    zh: "这次运行已锁定：可以播放，但不能更改。",
  },
};

/** The tab to open at first: with show=all the lesson's, where there is room beside the stage. @returns {HTMLElement | null} */
export function firstTab() {
  const opens = query.get("show")?.toLowerCase() === "all" && matchMedia("(min-width: 66rem)").matches;
  return opens ? document.querySelector('#tab-lesson[aria-expanded="false"]') : null;
}

export class Guest {
  /**
   * @param {object} page
   * @param {(command: Uint8Array) => void} page.post to the engine
   * @param {(frame: Uint8Array) => void} page.show to Go's side of the page
   * @param {Promise<unknown>} page.running that side is up
   */
  constructor({ post, show, running }) {
    this.post = post;
    this.show = show;
    this.report = new Report();
    /** @type {Map<string, Uint8Array>} the engine's latest, by name */
    this.kept = new Map();
    this.invited = false; // the page around has asked for another run
    /** @type {boolean | null} whether the page around wants the run to play; null: as it does */
    this.wanted = null;
    this.atEnd = false; // the run has finished, and the page around has not sent a seek since
    this.running = running;
    if (locked) addStyle(lockedStyle);
    if (!framed) return;

    spareHistory();
    const rest = new Rest(document.documentElement, { playing: () => this.playing(), post: (verb) => post(encodeCommand({ verb })) });
    this.rest = rest;
    const want = (/** @type {boolean} */ plays) => {
      this.wanted = plays;
      this.press();
    };
    fitFrame("all");
    hearHost({
      play() {
        rest.wake();
        want(true);
      },
      pause: () => want(false),
      seek: (at) => {
        // A play or pause that still waits goes first: after a seek to the end, a play would begin anew.
        if (this.wanted !== null) post(encodeCommand({ verb: this.wanted ? "play" : "pause" }));
        if (this.wanted) this.wanted = null;
        this.atEnd = false;
        post(encodeCommand({ verb: "seek", at }));
      },
      run: (link) =>
        running.then(() => {
          if (`#${link}` === location.hash) return location.reload();
          this.invited = true;
          location.replace(`#${link}`);
        }),
      link: () => this.report.link ?? location.hash.slice(1),
      theme: (theme) =>
        running.then(() => {
          const choice = /** @type {HTMLSelectElement} */ (document.querySelector("#head select:not(.title)"));
          choice.value = theme;
          choice.dispatchEvent(new Event("change", { bubbles: true }));
        }),
      see: (seen) => rest.see(seen),
    });
  }

  playing() {
    return Boolean(this.report.status?.playing && !this.report.status.finished);
  }

  /** Plays or pauses as wanted. A run that opens plays by itself, so this waits for its first status. */
  async press() {
    await this.running;
    if (this.wanted === null || !this.report.status) return;
    // The button knows where a run begins again. Elsewhere it toggles, and the status may be older than the last command.
    if (this.wanted && this.atEnd) document.getElementById("play")?.click();
    else this.post(encodeCommand({ verb: this.wanted ? "play" : "pause" }));
    if (this.wanted) this.atEnd = false;
    else this.rest?.stop();
    this.wanted = null;
  }

  /** Hears a small frame of the engine's. @param {Uint8Array} bytes */
  hear(bytes) {
    const name = frameName(bytes);
    this.kept.set(name, bytes);
    if (!framed) return;
    if (name === "opened") {
      const { link, end, notices } = decode(bytes);
      this.report.end();
      this.report.begin(link, end, notices);
    } else if (name === "status") {
      this.report.take(decode(bytes));
      this.atEnd = this.report.status.finished;
      this.press();
      this.rest?.check();
    } else if (name === "problem") {
      tellHost("error", { message: say(decode(bytes).text) });
    }
  }

  /**
   * Whether a command of the visitor's may pass. Where it may not, the page says why,
   * and shows the run again as it is.
   * @param {Uint8Array} command
   */
  allows(command) {
    if (!locked || !changing.includes(decode(command).verb)) return true;
    if (this.invited) {
      this.invited = false;
      return true;
    }
    setTimeout(() => {
      this.show(encodeCommand({ frame: "problem", text: words.locked }));
      for (const name of ["opened", "moments", "status"]) {
        const bytes = this.kept.get(name);
        if (bytes) this.show(bytes);
      }
    });
    return false;
  }
}
