// The sequence view: a stretch of the run as a space-time diagram. Each node has a lane,
// or a few of a crowd have; time runs down, packets slant from lane to lane. All of it comes
// from the journal; nothing is known of the future. Fetched when its panel first opens.

import { canvasIn, nameCanvas, sizeCanvas, watchSize } from "./canvas.js";
import { say } from "./language.js";
import { describePassage, nodeName } from "./names.js";
import { fold, placeAt, unfold } from "./sequencedense.js";
import { handle } from "./sequencehands.js";
import { headAt, laneTitle, onLanes } from "./sequenceheads.js";
import { inOrder, markAt, nearestPassage, rowsShown, timeY } from "./sequencelanes.js";
import { paint } from "./sequencepaint.js";
import { readTheme, watchTheme } from "./theme.js";

/**
 * As the engine sends it; wasm/api/sequence.go says what the numbers mean.
 * @typedef {object} Frame
 * @property {"sequence"} frame
 * @property {number} from @property {number} until @property {number} now @property {number} span in microseconds
 * @property {number} total @property {number} lit @property {number} picked
 * @property {number} earlier @property {Uint32Array} lanes @property {number} others @property {number} centre
 * @property {Float64Array} id @property {Uint32Array} sender @property {Uint32Array} receiver
 * @property {Float64Array} sent @property {Float64Array} end
 * @property {Uint8Array} kind @property {Uint8Array} fate @property {Uint8Array} copy @property {Uint8Array} way @property {Uint8Array} routine
 * @property {Uint32Array} span_node @property {Float64Array} span_from @property {Float64Array} span_to @property {Uint8Array} span_doing
 * @property {Float64Array} mark_id @property {Uint32Array} mark_node @property {Float64Array} mark_at @property {Uint8Array} mark_kind @property {Uint8Array} mark_way
 * @property {Float64Array} past_to @property {Float64Array} future_from
 * @property {number} bins @property {Uint8Array} works @property {Uint8Array} waits @property {Uint8Array} sends
 */
/** With lanes in the place of nodes. @typedef {Frame & import("./sequencedense.js").Bands} Sequence */
/** @typedef {import("./frames.js").Scene} Scene */
/** @typedef {import("./sequencelanes.js").Box} Box */

const words = {
  label: {
    en: "Sequence: a lane for each node, time runs down. Arrow keys go from packet to packet, Enter chooses. Plus and minus zoom, Page Up and Page Down move through time, F unfolds what repeats.",
    zh: "时序图：每个节点一条竖线，时间自上而下。方向键在消息间移动，回车键选中；加减键缩放，上下翻页键移动时间，F 键展开重复的消息。",
  },
  crowd: { en: " N goes to the node at the packet's other end.", zh: "N 键转到消息另一端的节点。" },
  folded: { en: "They repeat and bring nothing new. Click to unfold or fold them.", zh: "它们只是重复，没有带来新内容。点击可展开或折叠。" },
};

export class SequenceView {
  /**
   * @param {HTMLElement} host
   * @param {{onpick: (kind: string, id: number) => void, say: (text: string) => void}} events kind: "packet", "node", or "shorter", "longer" and "until" with an instant
   */
  constructor(host, events) {
    this.host = host;
    this.events = events;
    this.canvas = Object.assign(canvasIn(host, "application"), { id: "diagram", tabIndex: 0 });
    this.canvas.style.touchAction = "none";
    this.context = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext("2d", { alpha: false }));
    /** @type {Scene | null} */
    this.scene = null;
    /** @type {Sequence | null} */
    this.data = null;
    /** As it came, with nodes. @type {Frame | null} */
    this.frame = null;
    this.ordered = false; // data has rows in place of instants
    this.now = 0; // of the latest picture: a little later than the data's
    this.picked = 0;
    this.focus = 0; // the packet that the keyboard is at
    this.hover = 0;
    /** Packets whose bands a click has made an exception to allUnfolded. @type {Set<number>} */
    this.toggled = new Set();
    this.allUnfolded = false;
    /** @type {number[]} */
    this.shown = []; // places of packets in data
    /** @type {Set<number>} */
    this.open = new Set(); // bands
    /** @type {import("./sequencedense.js").Place[]} */
    this.bands = [];
    /** While it is dragged: where it was. @type {Box | null} */
    this.held = null;
    this.until = 0; // where it was dragged to
    this.pending = false;
    this.theme = readTheme();
    watchTheme(() => this.#restyle());
    this.#restyle();
    watchSize(host, () => this.#restyle());
    this.hands = handle(this.canvas, { zoom: (steps, y) => this.#zoom(steps, y), drag: (by) => this.#drag(by), rest: () => (this.held = null) });
    this.canvas.addEventListener("click", (e) => this.#click(e));
    this.canvas.addEventListener("pointermove", (e) => this.#point(e));
    this.canvas.addEventListener("pointerleave", () => this.#hover(0, -1));
    this.canvas.addEventListener("keydown", (e) => this.#key(e));
  }

  #restyle() {
    this.theme = readTheme();
    nameCanvas(this.canvas, say(words.label) + (this.data?.others ? say(words.crowd) : ""));
    this.invalidate();
  }

  /** @param {Scene} scene */
  setScene(scene) {
    this.scene = scene;
    this.data = null;
    this.picked = this.focus = this.hover = 0;
    this.toggled.clear();
    this.invalidate();
  }

  /** @param {Frame} frame */
  setData(frame) {
    const [laned, crowd] = [onLanes(frame), this.data?.others];
    const data = { ...laned, ...fold(laned) };
    const ordered = inOrder(data);
    this.ordered = ordered !== null;
    this.data = ordered ?? data;
    this.frame = frame;
    if (!crowd !== !data.others) this.#restyle();
    this.now = data.now;
    this.picked = data.picked;
    this.#fold();
  }

  #fold() {
    if (this.data) Object.assign(this, unfold(this.data, this.toggled, this.allUnfolded));
    this.invalidate();
  }

  /** @param {number} now microseconds */
  setNow(now) {
    if (!this.data || now === this.now) return;
    if (now < this.now) this.data = null; // scrubbed back: what was drawn has not happened yet
    this.now = now;
    this.invalidate();
  }

  /** @param {number} packet 0 for none */
  select(packet) {
    this.picked = packet;
    this.invalidate();
  }

  invalidate() {
    if (this.pending || this.host.clientHeight < 40) return;
    this.pending = true;
    requestAnimationFrame(() => {
      this.pending = false;
      this.draw();
    });
  }

  /** @param {boolean} inRows from and to are rows, not instants @returns {Box | null} */
  #box(inRows = this.ordered) {
    const { scene, data, theme } = this;
    if (!scene || !data || (data.others && !data.lanes.length)) return null;
    const [w, h, s] = [this.host.clientWidth, this.host.clientHeight, theme.scale];
    const left = 58 * s;
    const step = (w - left - 8 * s) / (data.others ? data.lanes.length + 1 : scene.nodes);
    const [top, bottom] = [(data.others ? 40 : 30) * s, h - (this.ordered || data.bins ? 28 : 16) * s]; // with room for a sentence below
    const until = this.held ? this.until : data.until === data.now ? this.now : data.until;
    const { from, to } = inRows ? rowsShown(data.id.length, bottom - top, s) : { from: until - data.span, to: until };
    return { top, bottom, left: left + step / 2, right: w - 4 * s, step, from, to };
  }

  draw() {
    const { canvas, context: c } = this;
    const [w, h] = [this.host.clientWidth, this.host.clientHeight];
    const dpr = window.devicePixelRatio || 1;
    if (w < 40 || h < 40) return; // folded away
    sizeCanvas(canvas, w, h, dpr);
    c.setTransform(dpr, 0, 0, dpr, 0, 0);
    this.paintOn(c);
  }

  /** Draws all of it. @param {CanvasRenderingContext2D} c @returns {{w: number, h: number}} how large it is */
  paintOn(c) {
    const [w, h] = [this.host.clientWidth, this.host.clientHeight];
    this.bands = paint(c, this.theme, this, this.#box(), w, h);
    return { w, h };
  }

  /** So many times longer, with the instant at y staying where it is. @param {number} steps @param {number} y */
  #zoom(steps, y) {
    const box = this.#box();
    if (!box || !this.frame) return;
    const at = this.ordered ? this.frame.sent[0] : box.from + ((y - box.top) / (box.bottom - box.top)) * (box.to - box.from);
    this.events.onpick(steps > 0 ? "longer" : "shorter", Math.min(this.now, Math.max(0, at)));
  }

  /** @param {number} pixels downwards, to earlier instants */
  #drag(pixels) {
    const box = (this.held ??= this.#box(false));
    if (!box || !this.data) return;
    this.until = Math.min(this.now, Math.max(this.data.span / 2, box.to - (pixels / (box.bottom - box.top)) * (box.to - box.from)));
    this.events.onpick("until", this.until);
    this.invalidate();
  }

  /** What is at a pointer: a packet or a mark, or else a band, or a lane's name. @param {MouseEvent} e @param {number} reach */
  #under(e, reach) {
    const { data } = this;
    const box = this.#box();
    const place = this.canvas.getBoundingClientRect();
    const [x, y] = [e.clientX - place.left, e.clientY - place.top];
    if (!data || !box || y < box.top) return { id: 0, band: -1, head: data && box ? headAt(data, box, x) : -1 };
    const id = markAt(data, box, x, y, 5) || nearestPassage(data, this.shown, box, x, y, reach);
    return { id, band: id ? -1 : placeAt(this.bands, x, y), head: -1 };
  }

  /** @param {MouseEvent} e */
  #click(e) {
    if (this.hands.moved) return;
    this.focus = 0;
    const { id, band, head } = this.#under(e, e instanceof PointerEvent && e.pointerType === "touch" ? 16 : 7);
    if (head >= 0) this.events.onpick("node", head);
    else if (band >= 0) this.#toggle(band);
    else this.#pick(id);
  }

  /** @param {number} band */
  #toggle(band) {
    const { data } = this;
    if (!data) return;
    const packets = data.id.filter((_, i) => data.band[i] === band + 1);
    for (const id of packets) this.open.has(band) !== this.allUnfolded ? this.toggled.delete(id) : this.toggled.add(id);
    this.#fold();
  }

  /** @param {number} id 0 for none */
  #pick(id) {
    if (id === 0 && !this.picked) return;
    this.#tell(id);
    this.events.onpick("packet", id);
  }

  /** @param {PointerEvent} e */
  #point(e) {
    if (e.pointerType === "touch" || this.held) return;
    const { id, band, head } = this.#under(e, 7);
    this.#hover(id, band, head);
  }

  /** @param {number} id @param {number} band @param {number} head a node */
  #hover(id, band, head = -1) {
    this.canvas.style.cursor = id || band >= 0 || head >= 0 ? "pointer" : "default";
    const { data, scene } = this;
    this.canvas.title = scene && data && band >= 0 ? `${laneTitle(scene, data, data.band_a[band])} ↔ ${laneTitle(scene, data, data.band_b[band])}. ${say(words.folded)}` : scene && head >= 0 ? nodeName(scene, head) : this.#describe(id);
    if (id === this.hover) return;
    this.hover = id;
    this.invalidate();
  }

  /** @param {KeyboardEvent} e */
  #key(e) {
    const { data, shown } = this;
    const box = this.#box(false);
    if (!data || !box || e.ctrlKey || e.metaKey || e.altKey) return;
    const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[e.key];
    const longer = { "+": -1, "=": -1, "-": 1 }[e.key];
    const page = { PageUp: -0.5, PageDown: 0.5 }[e.key];
    if (step) {
      const at = shown.findIndex((i) => data.id[i] === (this.focus || this.picked));
      const next = at < 0 ? shown.length - 1 : Math.max(0, Math.min(shown.length - 1, at + step));
      this.focus = data.id[shown[next]] ?? 0;
      this.#tell(this.focus);
      this.invalidate();
    } else if (longer) {
      const i = data.id.indexOf(this.focus || this.picked);
      this.#zoom(longer, i >= 0 ? timeY(box, data.sent[i]) : box.to >= data.now ? box.bottom : (box.top + box.bottom) / 2);
    } else if (page) this.events.onpick("until", Math.min(this.now, Math.max(data.span / 2, box.to + page * data.span)));
    else if (e.key === "f" || e.key === "F") {
      this.allUnfolded = !this.allUnfolded;
      this.toggled.clear();
      this.#fold();
    } else if (data.others && (e.key === "n" || e.key === "N")) {
      const i = data.id.indexOf(this.focus || this.picked);
      if (this.frame && i >= 0) this.events.onpick("node", this.frame.receiver[i] === data.centre ? this.frame.sender[i] : this.frame.receiver[i]);
    } else if (e.key === "Enter") this.#pick(this.focus);
    else return;
    e.preventDefault();
    e.stopPropagation();
  }

  /** @param {number} id */
  #tell(id) {
    if (this.#describe(id)) this.events.say(this.#describe(id));
  }

  /** A packet in words, "" for what is none. @param {number} id */
  #describe(id) {
    const i = this.frame?.id.indexOf(id) ?? -1;
    return this.scene && this.frame && i >= 0 ? describePassage(this.scene, this.frame, i) : "";
  }
}
