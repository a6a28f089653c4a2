// The cards: what each node shows inside, how large its card would like to be,
// and how it is drawn. A card's size and the places of its rows are those of
// the widest and highest that its role has shown so far, so that nothing moves
// when a content changes.

import { cardsPlan } from "./cardplan.js";
import { messageOf } from "./cells.js";
import { lanesOnScreen, onStage } from "./laneplan.js";
import { DOWN, PAUSED, STATE_MASK } from "./frames.js";
import { say } from "./language.js";
import { nodeName, roleOf, words } from "./names.js";
import { bareHeightOfRow, drawRow, heightOfRow, leanHeightOfRow, leastGap, rowGap, shareHeight, sizesAt, widthOfRow } from "./rows.js";
import { describeRow } from "./rowwords.js";
import { drawNode } from "./shapes.js";
import { useFont, widthOf, write, writeIn } from "./texts.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./rows.js").Shape} Shape */
/** @typedef {import("./boardplan.js").Board} Board */
/** @typedef {{frame: "cards", cards: {node: number, rows: Row[], board?: Board}[]}} CardsFrame */
/**
 * What the cards of one role take.
 * @typedef {object} Form
 * @property {number} w @property {number} h
 * @property {number} name the width in which its name is whole
 * @property {number} whole that in which all its texts are
 * @property {number} bare the height in which each of its rows has its label and a line
 * @property {number} lean that in which each has a line
 * @property {number} title width of the longest name with the longest state beside it
 * @property {Shape[]} rows
 * @property {{h: number, bare: number, cells: number[]}} board cells: their widths, by column
 */

const pad = 8; // within a card, in pixels at scale 1
const leastPad = 4;
const title = 24;
const beforeName = 17; // the node's shape

/** Fetched when the first board comes: few labs have any. null: it has failed, or is late. @type {typeof import("./board.js") | null | undefined} */
let boardScript;

export class Cards {
  /** @param {() => void} [onboards] boards can be drawn now: measure and draw anew */
  constructor(onboards = () => {}) {
    this.onboards = onboards;
    this.fetching = false;
    /** @type {Row[][]} by node; empty when this run has no cards */
    this.rows = [];
    /** @type {(Board | undefined)[]} by node */
    this.boards = [];
    /** @type {Set<number>} nodes whose card has changed since it was drawn */
    this.changed = new Set();
    /** @type {Form[]} by role */
    this.forms = [];
    /** @type {import("./cardplan.js").Lines | null} */
    this.lines = null;
    const canvas = document.createElement("canvas");
    this.ruler = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  }

  /** A new run: no cards until they come. */
  clear() {
    this.rows = [];
    this.boards = [];
    this.forms = [];
    this.lines = null;
    this.changed.clear();
  }

  /** Whether to draw later: cards without their boards would jump when these come. */
  get waiting() {
    return this.fetching && this.boards.some(Boolean);
  }

  async #fetchBoards() {
    this.fetching = true;
    const goOn = () => {
      this.fetching = false;
      this.onboards();
    };
    const timer = setTimeout(() => ((boardScript ??= null), goOn()), 10_000); // better a jump than an empty stage
    boardScript = await import("./board.js").catch((e) => {
      console.error(e);
      return null; // the cards' rows do without
    });
    clearTimeout(timer);
    goOn();
  }

  /** Language, theme or size of letters have changed. */
  remeasure() {
    this.forms = [];
  }

  /**
   * Takes in what has changed.
   * @param {CardsFrame} frame @param {import("./frames.js").Scene} scene @param {import("./theme.js").Theme} theme
   * @returns {boolean} whether some cards need more room than they had
   */
  take(frame, scene, theme) {
    // What was forgotten is measured of all cards, or the roles that this frame
    // does not touch would have no size, and no card a place.
    const all = this.forms.length === 0;
    const changed = frame.cards.filter(({ node }) => node < scene.nodes);
    for (const { node, rows, board } of changed) {
      this.rows[node] = rows ?? [];
      this.boards[node] = board && { boxes: board.boxes ?? [], lines: board.lines ?? [] }; // an empty list comes as null
      this.changed.add(node);
    }
    if (boardScript === undefined && !this.fetching && changed.some(({ board }) => board)) this.#fetchBoards();
    return this.#measure(scene, theme, all ? [...this.rows.keys()] : changed.map(({ node }) => node));
  }

  /** @param {import("./frames.js").Scene} scene @param {import("./theme.js").Theme} theme @param {number[]} nodes */
  #measure(scene, theme, nodes) {
    const { scale } = theme;
    const c = this.ruler;
    let grown = false;
    useFont(c, titleFont(theme));
    const names = nodes.map((node) => widthOf(c, onStage(scene, nodeName(scene, node))));
    const font = `${sizesAt(scale).font}px ${theme.font}`;
    for (const [at, node] of nodes.entries()) {
      useFont(c, font);
      const index = scene.roles.indexOf(roleOf(scene, node));
      const form = (this.forms[index] ??= { w: 0, h: 0, name: 0, whole: 0, bare: 0, lean: 0, title: 0, rows: [], board: { h: 0, bare: 0, cells: [] } });
      const rows = this.rows[node] ?? [];
      const state = Math.max(0, ...[...scene.states.map((st) => st.label), words.down, words.paused].map((text) => widthOf(c, say(text))));
      const name = names[at] + beforeName * scale;
      form.title = Math.max(form.title, name + 13 * scale + state);
      form.name = Math.max(form.name, name + (pad + 4) * scale);
      form.whole = Math.max(form.whole, name + 2 * pad * scale);
      let inside = Math.max(96 * scale, form.w - 2 * pad * scale, form.title <= 170 * scale ? form.title : name);
      rows.forEach((row, i) => {
        const shape = (form.rows[i] ??= { h: 0, cell: 0, value: 0 });
        const [whole, liked] = widthOfRow(c, row, scale, shape);
        inside = Math.max(inside, liked);
        form.whole = Math.max(form.whole, whole + 2 * pad * scale);
      });
      const board = this.boards[node];
      if (boardScript && board) {
        const size = boardScript.measureBoard(c, theme, board, form.board.cells);
        inside = Math.max(inside, size.w);
        form.whole = Math.max(form.whole, size.whole + 2 * pad * scale);
        form.board.h = Math.max(form.board.h, size.h + rowGap * scale);
        form.board.bare = Math.max(form.board.bare, size.bare + rowGap * scale);
      }
      inside = Math.ceil(inside / 8) * 8;
      const foot = (pad - rowGap / 2) * scale;
      let [h, bare] = [title * scale + form.board.h, title * scale + foot + form.board.bare];
      form.lean = Math.max(form.lean, rows.reduce((sum, row) => sum + leanHeightOfRow(row, scale) + leastGap * scale, bare));
      rows.forEach((row, i) => {
        const shape = form.rows[i];
        shape.h = Math.max(shape.h, heightOfRow(row, scale, inside, shape.cell));
        bare += bareHeightOfRow(row, scale) + leastGap * scale;
      });
      for (const shape of form.rows) h += shape.h + rowGap * scale;
      h += form.rows.length > 0 || board ? foot : 0;
      const w = inside + 2 * pad * scale;
      if (w > form.w || h > form.h) grown = true;
      form.w = Math.max(form.w, w);
      form.h = Math.max(form.h, h);
      form.bare = Math.min(form.h, Math.max(form.bare, bare));
    }
    return grown;
  }

  /**
   * Where the cards stand, or null if there are none or too many for the stage.
   * @param {import("./frames.js").Scene} scene @param {import("./theme.js").Theme} theme @param {number} w @param {number} h
   */
  arrange(scene, theme, w, h) {
    if (this.rows.length === 0) return null;
    if (this.forms.length === 0) this.#measure(scene, theme, [...this.rows.keys()]);
    const wanted = scene.roles.map((_, i) => this.forms[i] ?? { w: 1, h: 1 });
    if (scene.layout === "lanes") return lanesOnScreen(scene, wanted, w, h, theme.scale);
    const plan = cardsPlan(scene, wanted, w, h, theme.scale, this.lines);
    this.lines = plan?.cards?.lines ?? null;
    return plan;
  }

  /** A card in words, "" for none. @param {number} node @param {import("./frames.js").Sign[]} signs */
  describe(node, signs = []) {
    const board = this.boards[node];
    return [boardScript && board ? boardScript.describeBoard(board, signs) : "", ...(this.rows[node] ?? []).map((row) => describeRow(row, signs))].filter(Boolean).join("; ");
  }

  /**
   * @param {CanvasRenderingContext2D} c
   * @param {import("./stage.js").View} view @param {number} node
   */
  draw(c, view, node) {
    const { w, h, zoom } = /** @type {import("./cardplan.js").Cards} */ (view.plan.cards);
    c.save();
    c.translate(view.plan.x[node] - w[node] / 2, view.plan.y[node] - h[node] / 2);
    c.scale(zoom, zoom);
    this.#draw(c, view, node, w[node] / zoom, h[node] / zoom);
    c.restore();
  }

  /**
   * The message whose cell is at a point of the stage, -1 for none: the card is drawn
   * once more, unseen, and each cell says where it is.
   * @param {import("./stage.js").View} view @param {number} node @param {number} x @param {number} y
   */
  messageAt(view, node, x, y) {
    const c = this.ruler;
    let found = -1;
    /** @type {import("./theme.js").Theme["oncell"]} */
    const oncell = (cell, left, top, w, h) => {
      const at = new DOMPoint(x, y).matrixTransform(c.getTransform().inverse());
      if (at.x >= left && at.x <= left + w && at.y >= top && at.y <= top + h) found = messageOf(cell);
    };
    this.draw(c, { ...view, theme: { ...view.theme, oncell } }, node);
    return found;
  }

  /** @param {CanvasRenderingContext2D} c @param {import("./stage.js").View} view @param {number} node @param {number} w @param {number} h */
  #draw(c, view, node, w, h) {
    const { theme, scene, picture } = view;
    const s = theme.scale;
    const bits = picture.states[node] ?? 0;
    c.fillStyle = theme.ground;
    c.fillRect(0, 0, w, h);
    c.strokeStyle = bits & DOWN ? theme.ink : theme.edge;
    c.lineWidth = 1;
    c.setLineDash(bits & PAUSED ? [5, 4] : []);
    c.strokeRect(0.5, 0.5, w - 1, h - 1);
    c.setLineDash([]);
    const form = this.forms[scene.roles.indexOf(roleOf(scene, node))];
    // The margins give way before the texts do.
    const side = Math.max(leastPad * s, pad * s - Math.max(0, (form?.whole ?? 0) - w) / 2);
    this.#title(c, view, node, bits, w, side, form);
    const [rows, board] = [this.rows[node] ?? [], this.boards[node]];
    if (!form || (rows.length === 0 && !board)) return;
    // So does the foot, where that leaves each row a line.
    const bottom = (h < form.lean && form.lean - h <= leastPad * s ? form.lean : h) - (pad - rowGap / 2) * s;
    let at = title * s;
    if (bits & (PAUSED | DOWN)) c.globalAlpha = bits & DOWN ? 0.5 : 0.6;
    if (boardScript && board) {
      // It gives way until each row below it has a line.
      const least = rows.reduce((sum, row) => sum + bareHeightOfRow(row, s) + leastGap * s, 0);
      const room = Math.min(form.board.h, Math.max(form.board.bare, bottom - at - least));
      boardScript.drawBoard(c, theme, board, form.board.cells, side, at, w - 2 * side, Math.min(room, bottom - at) - rowGap * s, Boolean(bits & DOWN));
      at += room;
    }
    useFont(c, `${sizesAt(s).font}px ${theme.font}`);
    const { heights, gap } = shareHeight(rows, form.rows, s, bottom - at);
    heights.forEach((room, i) => {
      if (room === 0) return;
      c.save(); // a row keeps to its place, come what may
      c.beginPath();
      c.rect(0, at - 1, w, room + 2);
      c.clip();
      drawRow(c, theme, rows[i], form.rows[i], side, at, w - 2 * side, room);
      c.restore();
      at += room + gap;
    });
    if (heights.includes(0)) rest(c, theme, w / 2, h - 3 * s);
    c.globalAlpha = 1;
  }

  /** @param {CanvasRenderingContext2D} c @param {import("./stage.js").View} view @param {number} node @param {number} bits @param {number} w @param {number} side its margin @param {Form | undefined} form */
  #title(c, { theme, scene }, node, bits, w, side, form) {
    const s = theme.scale;
    const state = scene.states[bits & STATE_MASK];
    const middle = (title / 2) * s;
    drawNode(c, theme, state, bits, side + 6 * s, middle, 6 * s);
    c.textAlign = "left";
    c.fillStyle = theme.ink;
    useFont(c, titleFont(theme));
    const left = side + beforeName * s;
    const free = w - left - writeIn(c, onStage(scene, nodeName(scene, node)), left, middle, w - left - 4 * s) - 16 * s;
    useFont(c, `${sizesAt(s).font}px ${theme.font}`);
    c.textAlign = "right";
    c.fillStyle = theme.muted;
    const text = say(bits & DOWN ? words.down : bits & PAUSED ? words.paused : state?.label);
    // Where there is no room, the shape says it, and the legend.
    const room = bits & (DOWN | PAUSED) ? widthOf(c, text) <= free : form && form.title <= w - 2 * pad * s;
    if (room) write(c, text, w - side, middle);
  }
}

/** @param {import("./theme.js").Theme} theme */
const titleFont = (theme) => `600 ${Math.round(13 * theme.scale)}px ${theme.font}`;

/** Three dots: there is more than has room. @param {CanvasRenderingContext2D} c @param {import("./theme.js").Theme} theme @param {number} x @param {number} y */
function rest(c, theme, x, y) {
  c.fillStyle = theme.muted;
  for (const off of [-6, 0, 6]) c.fillRect(x + off - 1, y - 1, 2, 2);
}
