// Talks with the page around this one, by messages: what happens in the run goes out,
// what that page wishes comes in. docs/embedding.md has the list.

import { fill, say } from "./draw/language.js";
import { runIn } from "./meant.js";
import { isLab } from "./program.js";

/** Whether there is a page around this one. */
export const framed = parent !== window;

const tellMillis = 250; // between two messages of progress

const words = {
  action: {
    en: "The action is %s. Expected play, pause, seek, run, link or theme.",
    zh: "action 是 %s，应为 play、pause、seek、run、link 或 theme。",
  },
  time: {
    en: "seek was sent with the time %s. Expected seconds, a number of at least 0, such as { action: \"seek\", time: 2.5 }.",
    zh: "seek 的 time 是 %s，应为不小于 0 的秒数，例如 { action: \"seek\", time: 2.5 }。",
  },
  theme: {
    en: 'theme was sent with the theme %s. Expected "light", "dark", or "auto" for the colours of the visitor\'s system.',
    zh: 'theme 的 theme 是 %s，应为 "light"（浅色）、"dark"（深色）或 "auto"（跟随系统）。',
  },
  run: {
    en: 'run was sent with the link %s, which names no lab here. Expected one as behind the # of an address, such as { action: "run", link: "gossip/rumor?n=20" }.',
    zh: 'run 的 link 是 %s，其中没有本站的实验。应写成地址中 # 后面的内容，例如 { action: "run", link: "gossip/rumor?n=20" }。',
  },
};

/**
 * Tells the page around this one. Nothing in a run is secret, so any page may hear it.
 * @param {"ready" | "progress" | "check" | "answer" | "finished" | "link" | "error"} event
 * @param {Record<string, unknown>} [detail]
 */
export function tellHost(event, detail = {}) {
  if (framed) parent.postMessage({ context: "grapevine", event, ...detail }, "*");
}

/** A frame shares the history of the page around it: a link must add no entry there. */
export function spareHistory() {
  if (!framed) return;
  addEventListener("click", (event) => {
    const link = event.target instanceof Element && event.target.closest("a[href]:not([target], [download])");
    if (!(link instanceof HTMLAnchorElement) || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    location.replace(link.href);
  });
}

/**
 * @typedef {object} Controls what the page around may do here
 * @property {() => void} play
 * @property {() => void} pause
 * @property {(at: number) => void} seek in microseconds of the run
 * @property {(link: string) => void} run plays another run
 * @property {() => string} link of the run, with all that was done in it
 * @property {(theme: string) => void} theme light, dark or auto
 * @property {(seen: boolean) => void} see this page was shown or hidden
 */

/** Does what the page around asks for, and says what of it cannot be read. @param {Controls} controls */
export function hearHost(controls) {
  if (!framed) return;
  addEventListener("message", ({ source, data }) => {
    // A script speaks as its own window, also when it has moved the lab into a frame or a pop-out.
    if (!source || ![parent, parent.parent, parent.opener].includes(source)) return;
    // What reveal.js tells each frame of a slide.
    if (data === "slide:start" || data === "slide:stop") controls.see(data === "slide:start");
    if (data?.context !== "grapevine") return;
    const [wrong, what] = obey(controls, data) ?? [];
    if (wrong) tellHost("error", { message: fill(wrong, JSON.stringify(what)), about: data.action === "run" ? "run" : "message" });
  });
}

/**
 * @param {Controls} controls @param {{action?: unknown, time?: unknown, link?: unknown, theme?: unknown}} message
 * @returns {[import("./draw/frames.js").Text, unknown] | undefined} what is wrong with it
 */
function obey(controls, { action, time, link, theme }) {
  if (action === "play" || action === "pause") controls[action]();
  else if (action === "link") tellHost("link", { link: controls.link() });
  else if (action === "seek") {
    if (typeof time !== "number" || !(time >= 0 && time < 1e9)) return [words.time, time];
    controls.seek(Math.round(time * 1e6));
  } else if (action === "run") {
    const run = runIn(String(link)); // a whole address will do
    if (!isLab(run.split("?")[0])) return [words.run, link];
    controls.run(run);
  } else if (action === "theme") {
    if (theme !== "light" && theme !== "dark" && theme !== "auto") return [words.theme, theme];
    controls.theme(theme);
  } else return [words.action, action];
  return undefined;
}

/** Tells the page around what happens in a run, out of the engine's frames. */
export class Report {
  constructor() {
    this.ready = false;
    /** @type {any} the engine's latest */
    this.status = null;
    /** @type {string | null} of the run, with all that was done in it */
    this.link = null;
    this.told = ""; // the progress that was told last
    this.next = 0; // when more of it may be told
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.later = undefined;
    /** @type {Set<string>} checks that have failed */
    this.failed = new Set();
  }

  /**
   * The run can be played.
   * @param {string} link @param {number | null} end in microseconds; null: nobody knows before it is started
   * @param {import("./draw/frames.js").Text[] | null} [notices] what of the link could not be read
   */
  begin(link, end, notices) {
    if (!this.ready) tellHost("ready", { lab: link.split("?")[0], link, duration: end && end / 1e6 });
    this.ready = true;
    this.link = link;
    for (const notice of notices ?? []) tellHost("error", { message: say(notice), about: "link" });
  }

  /** Another run takes its place. */
  end() {
    clearTimeout(this.later);
    this.ready = false;
    this.status = null;
    this.failed.clear();
  }

  /** @param {any} status the engine's frame */
  take(status) {
    const over = status.finished && !this.status?.finished;
    this.status = status;
    this.link = status.link;
    this.#progress();
    const checks = (status.checks ?? []).map((/** @type {any} */ { name, state, claim, detail }) => ({ name, ok: state !== "failed", detail: say(detail) || say(claim) }));
    for (const check of checks) {
      if (over || (!check.ok && !this.failed.has(check.name))) tellHost("check", check);
      if (check.ok) this.failed.delete(check.name);
      else this.failed.add(check.name);
    }
    if (over) tellHost("finished", { link: status.link, ok: this.failed.size === 0, checks });
  }

  #progress() {
    clearTimeout(this.later);
    const { now, end, end_known = false, playing, finished } = this.status;
    const detail = { time: now / 1e6, duration: end / 1e6, exact: end_known, playing: playing && !finished };
    const told = Object.values(detail).join();
    const wait = this.next - performance.now();
    if (told === this.told) return;
    if (wait > 0 && !finished) {
      this.later = setTimeout(() => this.#progress(), wait);
      return;
    }
    this.told = told;
    this.next = performance.now() + tellMillis;
    tellHost("progress", detail);
  }
}
