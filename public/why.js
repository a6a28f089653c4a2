// "Why?" in an embedded lab, which has no panels: the engine's answer stands below the
// picture, and each of its causes leads to its instant. The full page has it in ui/why.go.

import { say } from "./draw/language.js";
import { button, make } from "./element.js";
import { seconds } from "./moments.js";

export const words = {
  why: { en: "Why?", zh: "为什么？" },
  because: { en: "because", zh: "因为" },
  and: { en: "and", zh: "而且" },
  waiting: { en: "Asking the simulator …", zh: "正在查询……" },
  visit: { en: "Go to this instant", zh: "跳到这一刻" },
  close: { en: "Close", zh: "关闭" },
};

/** @typedef {import("./draw/frames.js").Text} Text */
/** @typedef {{at: number, text: Text, depth: number, and?: boolean}} Clause wasm/api/why.go */

export class Why {
  /** @param {HTMLElement} host @param {(at: number) => void} seek @param {HTMLElement} after gets the focus when this closes */
  constructor(host, seek, after) {
    this.host = host;
    this.seek = seek;
    this.after = after;
    host.addEventListener("keydown", (event) => event.key === "Escape" && this.close());
  }

  /** The question is on its way. */
  open() {
    this.host.hidden = false;
    this.host.setAttribute("aria-label", say(words.why));
    this.host.replaceChildren(make("p", "quiet", say(words.waiting)));
    this.host.focus();
  }

  close() {
    this.host.hidden = true;
    this.after.focus();
  }

  /** @param {{subject: Text, clauses: Clause[] | null}} answer */
  show({ subject, clauses }) {
    const close = button("plain", () => this.close(), make("i", "icon close"));
    close.setAttribute("aria-label", say(words.close));
    this.host.replaceChildren(make("div", "heading", make("p", "subject", say(subject)), close), make("ol", "", ...(clauses ?? []).map((clause) => this.line(clause))));
  }

  /** @param {Clause} clause */
  line({ at, text, depth, and }) {
    const line = make("li", `depth-${Math.min(depth, 6)}`, make("b", "", say(and ? words.and : words.because)), ` ${say(text)} `);
    if (at) line.append(Object.assign(button("number time", () => this.seek(at), seconds(at)), { title: say(words.visit) }));
    return line;
  }
}
