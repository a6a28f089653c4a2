// Has the run before stand beside the page's own while the visitor wants to see both.
// What that takes is in beside.js, and is fetched then.

import { startEngine } from "./engine.js";
import { programOf } from "./program.js";
import { fetchScript } from "./stall.js";

export class Both {
  /**
   * @param {import("./draw/stage.js").Stage} stage the page's own
   * @param {(kind: string, id: number) => void} onpick "both": there is one run again
   * @param {(error: unknown) => void} onproblem
   */
  constructor(stage, onpick, onproblem) {
    this.stage = stage;
    this.onpick = onpick;
    this.onproblem = onproblem;
    /** @type {import("./beside.js").Beside | null} */
    this.beside = null;
    /** @type {Promise<any> | null} one for all calls: several imports may resolve in any order */
    this.fetching = null;
  }

  /** @param {string} link of the other run, "" for none @param {[string, string, string]} words both titles, and what closes it */
  async show(link, ...words) {
    const fail = (/** @type {unknown} */ error) => {
      this.onproblem(error);
      this.onpick("both", 0);
    };
    try {
      this.fetching ??= fetchScript("beside.js");
      const { Beside } = await this.fetching;
      this.beside ??= new Beside({ stage: this.stage, startEngine, onpick: this.onpick, onfail: fail });
      await this.beside?.show(programOf(link), link, ...words);
    } catch (error) {
      this.fetching = null;
      fail(error);
    }
  }

  /** The page's clock stands at an instant. @param {number} at */
  follow(at) {
    this.beside?.follow(at);
  }
}
