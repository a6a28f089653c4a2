// The run before, beside the one that the page plays: with a stage and an engine of its
// own, which goes wherever the page's clock stands. So to play, pause, seek or change the
// speed of the one is to do it to both. Fetched when somebody wants to see both.

import { encodeCommand } from "./draw/commands.js";
import { namesake } from "./draw/names.js";
import { addStyle, button, entitle, make } from "./element.js";

// Beside each other, on a phone one below the other. The legend is that of a narrow page, and for both.
const style = `
  [data-both] #centre { container-type: normal; grid-template: auto minmax(0, 1fr) auto / repeat(2, minmax(0, 1fr)); }
  [data-both] #stage { grid-area: 2 / 1; padding-top: 2rem; }
  :root:not([data-both]) :is(#beside, #both-now) { display: none; }
  #beside { grid-area: 2 / 2; position: relative; border-left: 1px solid var(--edge); }
  #beside > div { position: absolute; inset: 0; padding-top: 2rem; }
  [data-both] #legend b { display: none; } /* it counts the nodes of one of them */
  #both-now, #both-before { z-index: 1; overflow: hidden; padding: 0 1rem; line-height: 2rem; color: var(--ink); font-size: var(--s2); white-space: nowrap; text-overflow: ellipsis; }
  #both-now { grid-area: 2 / 1; align-self: start; }
  #both-before { position: absolute; inset: 0 2.75rem auto 0; }
  #beside > button { position: absolute; z-index: 1; top: 0; right: 0; width: 2.75rem; }
  @media (max-width: 45rem) and (orientation: portrait) {
    [data-both] #centre { grid-template: auto repeat(2, minmax(0, 1fr)) auto / minmax(0, 1fr); }
    #beside { grid-area: 3 / 1; border: 0; border-top: 1px solid var(--edge); }
    #beside > button { top: -0.375rem; } /* a finger's, and yet beside the title */
    [data-both] #legend { grid-area: 4 / 1; }
  }`;

/** @typedef {import("./draw/stage.js").Stage} Stage */
/** @typedef {import("./engine.js").Engine} Engine */

export class Beside {
  /**
   * @param {object} page what it has already
   * @param {Stage} page.stage its own
   * @param {typeof import("./engine.js").startEngine} page.startEngine
   * @param {(kind: string, id: number) => void} page.onpick "both": it is to be closed
   * @param {(error: unknown) => void} page.onfail
   */
  constructor(page) {
    this.page = page;
    this.link = "";
    /** @type {Engine | null} */
    this.engine = null;
    this.changes = 0; // of the link
    this.wanted = this.asked = 0; // instants
    this.busy = false; // what was asked for last is not on the screen yet
    addStyle(style);
    this.now = make("h2", "");
    this.now.id = "both-now";
    this.before = make("h2", "");
    this.before.id = "both-before";
    this.close = button("plain", () => page.onpick("both", 0), make("i", "icon close"));
    const host = make("div", "");
    const section = make("section", "", this.before, this.close, host);
    section.id = "beside";
    section.setAttribute("aria-labelledby", this.before.id);
    page.stage.host.before(this.now);
    page.stage.host.after(section);
    this.stage = new /** @type {typeof import("./draw/stage.js").Stage} */ (page.stage.constructor)(host, {
      onpick: (kind, id) => this.#pick(kind, id),
      onfirst() {},
      onpainted: () => {
        this.engine?.post(encodeCommand({ verb: "painted" }));
        this.#go();
      },
    });
  }

  /**
   * Shows a run beside the page's own, or none.
   * @param {string} program @param {string} link "" for none
   * @param {string} now what tells the page's run from it @param {string} before what tells it from that one @param {string} close what the button does
   */
  async show(program, link, now, before, close) {
    for (const [heading, text] of /** @type {[HTMLElement, string][]} */ ([[this.now, now], [this.before, before]])) {
      heading.textContent = heading.title = text;
    }
    entitle(this.close, close);
    if (link === this.link) return;
    this.link = link;
    const change = ++this.changes;
    this.engine?.end();
    this.engine = null;
    document.documentElement.toggleAttribute("data-both", link !== "");
    if (!link) return;
    this.asked = this.wanted = Math.round(this.page.stage.picture?.now ?? 0);
    this.busy = true;
    const engine = await this.page.startEngine({
      program,
      link: `${link}${link.includes("?") ? "&" : "?"}t=${this.asked}us`, // there it stands
      onprogress() {},
      onframe: (bytes) => this.stage.take(bytes),
      onfail: this.page.onfail,
    });
    if (change === this.changes) this.engine = engine;
    else engine.end(); // another run, or none, was asked for meanwhile
  }

  /** The page's clock stands at an instant. @param {number} at */
  follow(at) {
    if (!this.link) return;
    const { scene, selection } = this.page.stage;
    const { message } = selection;
    const node = namesake(scene, selection.node, this.stage.scene);
    if (node !== this.stage.selection.node || message !== this.stage.selection.message) this.stage.select({ node, message });
    this.wanted = at;
    if (!this.busy) this.#go();
  }

  /** What is picked here is picked in the page's run, if that has it. @param {string} kind @param {number} id */
  #pick(kind, id) {
    if (kind === "packet") return; // they are numbered otherwise in each run
    if (kind !== "node") return this.page.onpick(kind, id);
    const node = namesake(this.stage.scene, id, this.page.stage.scene);
    if (node < 0) this.page.onpick("none", 0);
    else this.page.onpick(kind, node);
  }

  #go() {
    this.busy = this.wanted !== this.asked && this.engine !== null;
    if (!this.busy) return;
    this.asked = this.wanted;
    this.engine?.post(encodeCommand({ verb: "seek", at: this.asked }));
  }
}
