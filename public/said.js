// The editor's line and buttons above the code. They keep their words in both languages, and so follow the page's.

import { say } from "./draw/language.js";
import { watchTheme } from "./draw/theme.js";
import { button, make, write } from "./element.js";

/** @typedef {import("./draw/frames.js").Text} Text */

export class Said {
  constructor() {
    this.element = make("p", "said quiet");
    this.element.setAttribute("role", "status");
    /** @type {[Element, Text][]} */
    this.parts = [];
    watchTheme(() => this.parts.forEach(([part, text]) => write(part, say(text))));
  }

  get wrong() {
    return this.element.hasAttribute("data-wrong");
  }

  /** @param {Text} text @param {boolean} wrong whether it tells of a mistake */
  tell(text, wrong) {
    const part = make("span", "", say(text));
    this.parts = [[part, text]];
    this.element.replaceChildren(part);
    this.element.toggleAttribute("data-wrong", wrong);
  }

  /** Puts what to do next behind what is told. @param {Text} text @param {() => void} act */
  propose(text, act) {
    const part = button("number", act, say(text));
    this.parts.push([part, text]);
    this.element.append(" ", part);
  }
}

/** The line that a sentence about code names. @param {Text} text */
export function lineIn(text) {
  const found = /\bline (\d+)/.exec(text.en);
  return found ? Number(found[1]) : undefined;
}

/** A button that stays, and so follows the page's language. @param {string} look @param {Text} text @param {() => unknown} act */
export function action(look, text, act) {
  const made = button(look, act, say(text));
  watchTheme(() => write(made, say(text)));
  return made;
}
