// What students write for a lab stays in this browser, and goes nowhere else.

import { store, storeAll, stored } from "./storage.js";

const typedVersions = 2; // "Your other code" goes back and forth between them
const otherKeys = ["before", "spared"];

export class Drafts {
  /** @param {string} lab */
  constructor(lab) {
    this.key = `grapevine-code-${lab}`;
    this.latest = "";
    this.others = this.storedOthers(); // what was theirs until they went on with other code, the newest first
    this.link = ""; // the code in the page's link, packed, when the latest was written
    this.filed = stored(`${this.key}-file`); // the text of the file that was opened last
    this.seen = ""; // what the browser had when this page last looked; it may refuse the latest
  }

  storedOthers() {
    return otherKeys.map((key) => stored(`${this.key}-${key}`)).filter(Boolean);
  }

  /** The latest, "" if there is none. Another tab may have written it: then its link and the others come along. */
  get text() {
    const text = stored(this.key);
    if (text !== this.seen) {
      this.latest = this.seen = text;
      this.others = this.storedOthers();
      this.link = stored(`${this.key}-link`);
      this.filed = stored(`${this.key}-file`);
    }
    return this.latest;
  }

  /** Whether the browser has taken the latest. In a frame of another site it may take nothing. */
  get isKept() {
    return this.text === this.seen;
  }

  /** Whether the latest comes before the code of a link. @param {string} packed "" if it has none */
  isAhead(packed) {
    return this.text !== "" && (packed === "" || packed === this.link);
  }

  /**
   * @param {string} text @param {string} packed the code in the page's link @param {boolean} anew it does not go on from the latest
   * @param {boolean} [opened] it is a file's
   */
  write(text, packed, anew, opened = false) {
    const last = this.text;
    const others = [...new Set(anew ? [last, ...this.others] : this.others)].filter((other) => other && other !== text);
    const typed = others.filter((other) => other !== this.filed);
    const room = opened || text === "" || text === this.filed ? typedVersions : typedVersions - 1;
    // An unchanged file can be opened again, so it gives way to typed code and to the next file.
    this.others = (typed.length > 0 || opened ? typed : others).slice(0, room);
    this.latest = text;
    this.link = packed;
    storeAll([[this.key, text], ...otherKeys.map((key, i) => [`${this.key}-${key}`, this.others[i] ?? ""]), [`${this.key}-link`, packed]]);
    this.seen = stored(this.key);
  }

  /** Writes a file's text. @param {string} text @param {string} packed */
  open(text, packed) {
    this.write(text, packed, true, true);
    this.filed = text;
    store(`${this.key}-file`, text);
  }

  /** Makes one of the student's versions the latest. Other code, such as a link's, changes nothing. @param {string} text @param {string} packed */
  returnTo(text, packed) {
    if ([this.text, ...this.others, this.filed].includes(text)) this.write(text, packed, true);
  }

  /** The student's other code, which "Your other code" brings back; "" if there is none. @param {string} source what the editor shows */
  beside(source) {
    return [this.text, ...this.others].find((text) => text && text !== source) ?? "";
  }
}

/** @type {Map<string, Drafts>} */
const byLab = new Map();

/** The same for as long as the page lives: where the browser keeps nothing, nobody else has the code. @param {string} lab */
export function draftsOf(lab) {
  const drafts = byLab.get(lab) ?? new Drafts(lab);
  byLab.set(lab, drafts);
  return drafts;
}
