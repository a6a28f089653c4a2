// <grapevine-lab lab="gossip/rumor" seed="7" params="n=200 k=2" lang="zh" theme="dark" autoplay>
//
// A lab in any page: add this script once and the element where the lab should
// stand. As a module it loads from another origin only with CORS headers;
// grapevine-element.js is the same as a classic script, which needs none.
//
// Its other attributes, its events and its methods stand in docs/embedding.md.
// Changing an attribute reloads the run. Each is a property, too: frameworks set those.
//
// The lab is loaded when it comes near the window, and pauses outside of it. What
// stands inside the element, a link to the run, is seen where this script is blocked
// or the lab's frame is.

import { folderOf, heightOf, heights, linkOf, plain, turnsOn } from "./attributes.js";
import { make, sheet } from "./element.js";
import { Outbox } from "./outbox.js";

export { linkOf };

/** This script's address. There is none in some bundles, nor where the script has been copied into a page. */
function ownAddress() {
  try {
    return import.meta.url;
  } catch {
    return ""; // the classic script asks document.currentScript, which is null in a module or a shadow root
  }
}

const script = ownAddress();
const here = script && !/^(data|blob):/.test(script) ? new URL(".", script).href : "";

const words = {
  title: { en: "Grapevine lab", zh: "Grapevine 实验" },
  blocked: {
    en: "grapevine-lab: this page's Content-Security-Policy allows no frame from here. Add to its frame-src: ",
    zh: "grapevine-lab：本页的内容安全策略（Content-Security-Policy）不允许嵌入这个网站，请在 frame-src 中加上：",
  },
  lab: {
    en: 'grapevine-lab: lab must be the name of a lab, for example lab="gossip/rumor", or a link to a run. This is none: ',
    zh: 'grapevine-lab：lab 应为实验的名称（例如 lab="gossip/rumor"）或某次运行的链接。有误的是：',
  },
  seed: {
    en: "grapevine-lab: seed must be a whole number from 0 to 18446744073709551615. This is none: ",
    zh: "grapevine-lab：seed 应为 0 到 18446744073709551615 之间的整数。有误的是：",
  },
  params: {
    en: 'grapevine-lab: params must be name=value pairs with spaces between them, for example params="n=200 k=2". This one is not: ',
    zh: 'grapevine-lab：params 应写成以空格分隔的 名称=值，例如 params="n=200 k=2"。有误的是：',
  },
  show: {
    en: "grapevine-lab: show must be stage, playback or all. This is none: ",
    zh: "grapevine-lab：show 应为 stage、playback 或 all。有误的是：",
  },
  start: {
    en: 'grapevine-lab: start must be a time of the run, for example start="2.5s". This is none: ',
    zh: 'grapevine-lab：start 应为运行中的时刻，例如 start="2.5s"。有误的是：',
  },
};

const pageKeys = new Map([["PageUp", 33], ["PageDown", 34]]);

const Base = globalThis.HTMLElement ?? class {};

class GrapevineLab extends Base {
  static observedAttributes = ["lab", "seed", "version", "params", "script", "lang", "theme", "autoplay", "height", "base", "show", "locked", "start"];

  constructor() {
    super();
    /** @type {IntersectionObserver | null} */
    this.near = null;
    /** @type {typeof window} where it stands: editors and pop-outs move it into another window than the script's */
    this.view = window;
    this.wanted = false; // has come near the window once
    this.pending = false;
    /** @type {HTMLIFrameElement | null} */
    this.frame = null;
    this.outbox = new Outbox(() => this.render());
    this.attachShadow({ mode: "open" });
    // What was set before this script came hides the properties below.
    for (const name of GrapevineLab.observedAttributes.filter((name) => Object.hasOwn(this, name))) {
      const /** @type {any} */ self = this, value = self[name];
      delete self[name];
      self[name] = value;
    }
  }

  play() {
    this.#tell({ action: "play" });
  }

  pause() {
    this.#tell({ action: "pause" });
  }

  /** Goes to an instant of the run. @param {number} time in seconds */
  seek(time) {
    this.#tell({ action: "seek", time });
  }

  /** Plays another run. @param {string} link as behind the # of an address */
  run(link) {
    this.#tell({ action: "run", link });
  }

  /** The link of the run, with all that was done in it. @returns {Promise<string>} */
  link() {
    return new Promise((resolve) => this.#tell({ action: "link" }, resolve));
  }

  /** @param {import("./outbox.js").Message} message @param {(link: string) => void} [answer] */
  #tell(message, answer) {
    // What was changed just before is meant, too: the frame that there is now is about to go.
    if (!this.wanted || this.pending) {
      this.wanted = true;
      this.render();
    }
    this.outbox.send(message, answer);
  }

  /** @param {Event} event */
  handleEvent(event) {
    if (event.type === "message") this.#hear(/** @type {MessageEvent} */ (event));
    else this.#yield(/** @type {SecurityPolicyViolationEvent} */ (event));
  }

  /** What the lab tells becomes an event here. @param {MessageEvent} message */
  #hear({ source, data }) {
    if (!source || source !== this.frame?.contentWindow || data?.context !== "grapevine") return;
    if (!this.outbox.heard(data)) return;
    this.dispatchEvent(new CustomEvent(String(data.event), { detail: data }));
    // Slides listen for keys, some by their old numbers.
    const keyCode = data.event === "key" && pageKeys.get(data.key);
    if (keyCode) this.dispatchEvent(new KeyboardEvent("keydown", { key: data.key, code: data.key, keyCode, bubbles: true, composed: true, cancelable: true }));
  }

  /** Shows what stands inside the element, if the page's policy forbids the frame. @param {SecurityPolicyViolationEvent} violation */
  #yield({ blockedURI, effectiveDirective, disposition }) {
    if (disposition === "report") return; // Content-Security-Policy-Report-Only blocks nothing
    if (!this.frame || !this.shadowRoot || effectiveDirective !== "frame-src") return;
    // It may be another frame of the same site. Browsers name the blocked address, or only its origin.
    const { origin, pathname } = new URL(this.frame.src);
    if (this.outbox.ready || ![origin, `${origin}/`, origin + pathname].includes(blockedURI.split(/[?#]/)[0])) return;
    this.frame = null;
    this.outbox.close();
    const inside = document.createElement("slot");
    inside.textContent = words.blocked[this.#language()] + origin;
    this.shadowRoot.replaceChildren(inside);
    this.#dress("");
  }

  /** @param {string} style */
  #dress(style) {
    const shadow = /** @type {ShadowRoot} */ (this.shadowRoot);
    shadow.adoptedStyleSheets = [sheet(`:host { display: block; } :host([hidden]) { display: none; } ${style}`, this.view)];
  }

  /** Where Grapevine is served. If neither the page nor the script says so, a link to the run does. */
  #folder() {
    const links = [this.getAttribute("lab"), this.querySelector("a")?.href];
    const linked = links.find((link) => /^https?:[^#]+#[a-z0-9-]+\/[a-z0-9-]+/.test(link ?? ""));
    return folderOf(this.getAttribute("base") ?? (here || linked || ""));
  }

  /** HTML knows no <grapevine-lab />: all that follows one lies inside it, where a link to the run would. */
  #unclosed() {
    return !this.nextSibling && !!this.querySelector("h1, h2, h3, h4, h5, h6, p ~ p, grapevine-lab");
  }

  #language() {
    return /^\s*zh/i.test(this.getAttribute("lang") ?? document.documentElement.lang) ? "zh" : "en";
  }

  connectedCallback() {
    if (!this.ownerDocument.defaultView) return; // a document that nobody sees
    this.view = this.ownerDocument.defaultView;
    this.view.addEventListener("message", this);
    window.addEventListener("message", this); // in an app of wujie's, ownerDocument is that of a hidden frame
    this.view.addEventListener("securitypolicyviolation", this);
    this.near = new this.view.IntersectionObserver(
      (entries) => {
        if (!entries.some((e) => e.isIntersecting)) return;
        this.near?.disconnect();
        if (this.wanted) return; // somebody has called play(), and the frame hears it
        this.wanted = true;
        this.render();
      },
      { rootMargin: "400px" },
    );
    this.near.observe(this);
    // Once the event has passed, its listener would keep a removed element in memory.
    if (this.ownerDocument.readyState === "loading") {
      this.ownerDocument.addEventListener("DOMContentLoaded", () => this.#unclosed() && this.render(), { once: true });
    }
    this.wanted ||= this.outbox.waiting.length > 0;
    this.render();
  }

  /** By moveBefore, as htmx moves what it preserves, the frame stays as it is. */
  connectedMoveCallback() {}

  disconnectedCallback() {
    this.view.removeEventListener("message", this);
    window.removeEventListener("message", this);
    this.view.removeEventListener("securitypolicyviolation", this);
    this.near?.disconnect();
    this.outbox.close();
    this.wanted = false;
  }

  /** @param {string} name @param {string | null} before @param {string | null} now */
  attributeChangedCallback(name, before, now) {
    // Several attributes often change together: one reload for all.
    if (!this.isConnected || this.pending || before === now) return;
    if (name === "theme" && this.wanted && this.frame) {
      this.#tell({ action: "theme", theme: plain(this.getAttribute("theme") ?? "") || "auto" });
      return;
    }
    this.outbox.forget();
    this.pending = true;
    queueMicrotask(() => this.pending && this.render());
  }

  render() {
    this.pending = false;
    this.outbox.close();
    const shadow = /** @type {ShadowRoot} */ (this.shadowRoot);
    const lang = this.#language();
    const height = heightOf(this.getAttribute("height") ?? "");
    const show = plain(this.getAttribute("show") ?? "") || "playback";
    const least = heights.get(show) ?? 0;
    const box = height ? `min-height: 240px; height: ${height};` : `min-height: ${least}px; max-width: 100%; aspect-ratio: 4 / 3;`;
    const rest = this.#unclosed() ? [make("slot", "rest")] : [];
    // The frame fills the element. Its own measures count where the page leaves the element's to what is in it, or resets all styles.
    this.#dress(`
      ${rest.length ? `iframe { ${box} }` : `:host { contain: content; ${box} } iframe { height: 100%; min-height: inherit; }`}
      iframe { display: block; width: 720px; min-width: 100%; max-width: 100%; border: 0; color-scheme: normal; }
      iframe { ${height ? `contain: size; contain-intrinsic-height: ${height};` : "aspect-ratio: 4 / 3;"} }
      p { margin: 0; padding: 16px; font: 14px/1.5 system-ui, sans-serif; border: 1px solid currentColor; }
      @media not print { slot:not(.rest) { display: none; } }`);
    const run = linkOf((name) => this.getAttribute(name));
    if ("wrong" in run) {
      const message = document.createElement("p");
      message.setAttribute("role", "alert");
      message.textContent = words[run.wrong][lang] + run.detail;
      shadow.replaceChildren(message, ...rest);
      return;
    }
    const title = `${words.title[lang]}: ${run.link.split("?")[0]}`;
    if (!this.wanted) {
      // Printing waits for no frame: paper gets the link inside, or else the lab's name.
      shadow.replaceChildren(rest[0] ?? make("slot", "", title));
      return;
    }
    const query = new URLSearchParams({ lang });
    const theme = plain(this.getAttribute("theme") ?? "");
    if (theme) query.set("theme", theme);
    if (turnsOn(this.getAttribute("autoplay"))) query.set("autoplay", "");
    if (show !== "playback") query.set("show", show);
    if (turnsOn(this.getAttribute("locked"))) query.set("locked", "");
    const frame = document.createElement("iframe");
    frame.allow = show === "all" ? "fullscreen; clipboard-write" : "fullscreen";
    frame.title = title;
    const src = new URL(show === "all" ? "index.html" : "embed.html", this.#folder());
    // It keeps its own origin, for its worker, may open the full page and save a
    // file: nothing else. Within the course's own site a sandbox would hold nothing.
    if (src.origin !== location.origin) {
      frame.setAttribute("sandbox", "allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads");
    }
    frame.src = `${src}?${query}#${run.link}`;
    this.frame = frame;
    frame.addEventListener("load", () => this.outbox.open((message) => frame.contentWindow?.postMessage({ context: "grapevine", ...message }, "*")));
    shadow.replaceChildren(frame, ...rest);
  }
}

for (const name of GrapevineLab.observedAttributes.filter((name) => !(name in Base.prototype))) {
  Object.defineProperty(GrapevineLab.prototype, name, {
    get() {
      return this.getAttribute(name);
    },
    set(value) {
      if (value === null || value === undefined || value === false) this.removeAttribute(name);
      else this.setAttribute(name, value === true ? "" : value);
    },
  });
}

// Once: a page may have both this module and the classic script made of it.
if (!globalThis.customElements?.get("grapevine-lab")) globalThis.customElements?.define("grapevine-lab", GrapevineLab);
