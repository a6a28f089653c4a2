// Where the boxes of a board stand, from its texts and its room alone: neither what
// lies in a box nor which way is lit moves anything. Where a line passes a column,
// it has a place there as a box has: so it runs through none.

import { before, labelHeight, labelOf, runs } from "./boardlines.js";
import { fold, ordered } from "./boardorder.js";
import { say } from "./language.js";

/** @typedef {import("./frames.js").Text} Text */
/** @typedef {{name: string, kind?: Text, column: number, lit?: boolean, row?: import("./rows.js").Row, for?: number}} Box for: it stands for so many that are left out */
/** @typedef {{from: number, to: number, label?: string, lit?: boolean, for?: number}} Line from, to: places in boxes */
/** @typedef {{boxes: Box[], lines: Line[]}} Board */
/** @typedef {import("./boardorder.js").Stop} Stop */
/** @typedef {import("./boardorder.js").Order} Order */
/**
 * Widths of texts, in pixels at scale 1 as all that follows.
 * @typedef {object} Widths
 * @property {(text: string) => number} text
 * @property {number[]} cell of a cell with its gap, by column; 0 for a column without cells
 */
/**
 * How tightly a board is drawn.
 * @typedef {object} Density
 * @property {number} box height of one with a line or none @property {number} gap between boxes
 * @property {number} pitch from line to line at a box
 * @property {number} lanes labels that stand side by side, on neighbouring lines; 0: only a lit line has its label
 */
/**
 * What of the texts is shown.
 * @typedef {object} Detail
 * @property {number} cells in so much room, and no more than eight; 0: a number says how many there are
 * @property {number} kinds 2: of all boxes, 1: of those without cells, 0: of none
 * @property {number} label the widest
 */
/**
 * Its boxes, with the widths of what is in them.
 * @typedef {object} Column
 * @property {number} x @property {number} w
 * @property {number} name @property {number} kind @property {number} cells
 * @property {number} label the widest before it @property {number} lanes of labels
 * @property {number} beside so many lines run within it
 */
/** @typedef {{box: Box, column: Column, x: number, y: number, w: number, h: number}} PlacedBox */
/** @typedef {{boxes: PlacedBox[], lines: import("./boardlines.js").PlacedLine[], h: number}} BoardPlan */

/** @type {Density[]} the first that has room is taken */
const densities = [
  { box: 24, gap: 8, pitch: 17, lanes: 1 },
  { box: 20, gap: 4, pitch: 15, lanes: 1 },
  { box: 18, gap: 3, pitch: 9, lanes: 2 },
];
/** @type {Density} */
const tightest = { box: 17, gap: 3, pitch: 4, lanes: 0 };
/** @type {Detail[]} */
const details = [
  { cells: 190, kinds: 2, label: 150 },
  { cells: 115, kinds: 2, label: 150 },
  { cells: 115, kinds: 1, label: 150 },
  { cells: 76, kinds: 1, label: 110 },
  { cells: 0, kinds: 1, label: 110 },
  { cells: 0, kinds: 0, label: 80 },
];
export const pad = 7; // within a box, and between its texts
export const count = 22; // width of the number that stands in the place of cells
const cross = 40; // the least width in which lines cross over
const [highest, lowest] = [280, 160]; // what a large board asks for

/**
 * The size that a board would like to have, with the width in which no text is cut,
 * and the height in which it says what matters. A large one likes to be drawn tightly.
 * @param {Board} board @param {Widths} widths
 */
export function boardSize(board, widths) {
  const order = ordered(board);
  const density = densities.find((one) => tallest(order, one) <= highest) ?? densities[2];
  /** @param {Detail} detail */
  const width = (detail) => total(across(board, order, widths, density, detail));
  return { w: width(details[0]), whole: width(details[4]), h: tallest(order, density), bare: Math.min(lowest, tallest(order, tightest)) };
}

/** @param {Board} board @param {Widths} widths @param {number} w @param {number} h @returns {BoardPlan} */
export function planBoard(board, widths, w, h) {
  const order = ordered(board);
  for (const density of densities) {
    if (tallest(order, density) > h + 0.5) continue;
    for (const detail of details) {
      const columns = across(board, order, widths, density, detail);
      if (total(columns) <= w + 0.5) return place(board, order, columns, loosened(order, density, h), w);
    }
  }
  // Too low, or too narrow: one line between two boxes, and only a lit one has its label.
  for (let most = Math.max(1, Math.floor((h + tightest.gap) / (tightest.box + tightest.gap))); ; most--) {
    const shown = fold(board, most);
    const stops = ordered(shown);
    const density = { ...(densities.find((one) => tallest(stops, one) <= h + 0.5) ?? tightest), lanes: 0 };
    if (most > 1 && tallest(stops, density) > h + 0.5) continue;
    const columns = details.map((detail) => across(board, stops, widths, density, detail));
    return place(shown, stops, columns.find((one) => total(one) <= w + 0.5) ?? squeeze(columns[columns.length - 1], w), loosened(stops, density, h), w);
  }
}

/** The widths of the columns, whichever of the board's boxes and lines are shown in them. @param {Board} board @param {Order} order @param {Widths} widths @param {Density} density @param {Detail} detail @returns {Column[]} */
function across(board, order, widths, density, detail) {
  const used = [...new Set(board.boxes.map((box) => box.column))].sort((a, b) => a - b);
  /** @param {string[]} texts */
  const widest = (texts) => Math.ceil(Math.max(0, ...texts.map(widths.text)));
  return order.columns.map((column, i) => {
    const boxes = board.boxes.filter((box) => box.column === used[i]);
    const cell = widths.cell[used[i]] ?? 0;
    const lines = board.lines.filter(({ from, to }) => {
      const [a, b] = [board.boxes[from].column, board.boxes[to].column];
      return a !== b && Math.max(a, b) === used[i];
    });
    const label = Math.min(detail.label, widest(lines.map((line) => labelOf({ ...line, lit: false }))));
    const one = {
      x: 0, w: 0, name: widest(boxes.map((box) => (box.for ? "" : box.name))),
      kind: detail.kinds === 2 || (detail.kinds === 1 && cell === 0) ? widest(boxes.map((box) => say(box.kind))) : 0,
      cells: cell > 0 ? Math.min(detail.cells, 8 * cell) || count : 0,
      label, lanes: Math.max(1, density.lanes),
      beside: column.reduce((sum, stop) => sum + stop.above.length + stop.below.length, 0),
    };
    one.w = pad + [one.name, one.kind, one.cells].reduce((sum, width) => sum + (width > 0 ? width + pad : 0), 0);
    return one;
  });
}

/** @param {Column[]} columns */
const total = (columns) => columns.reduce((sum, column, i) => sum + before(column, i === 0) + column.w + (i > 0 ? cross : 0), 0);

/** Cuts labels, then numbers of cells, then names, until the columns go into a width. @param {Column[]} columns @param {number} w */
function squeeze(columns, w) {
  for (const key of /** @type {const} */ (["label", "cells", "name"])) {
    const [over, all] = [total(columns) - w, columns.reduce((sum, column) => sum + column[key], 0)];
    if (over <= 0 || all === 0) continue;
    for (const column of columns) {
      const less = Math.min(column[key], (over * column[key]) / all);
      column[key] -= less;
      if (key !== "label") column.w -= less;
    }
  }
  return columns;
}

/** @param {Stop} stop @param {Density} density */
function heightOf(stop, { box, pitch }) {
  if (stop.box < 0) return Math.ceil(pitch / 2);
  return Math.max(box, stop.rest ? 0 : pitch * stop.left.length) + labelHeight * (stop.above.length + stop.below.length);
}

/** The height of the tallest column. @param {Order} order @param {Density} density */
function tallest({ columns }, density) {
  return Math.max(0, ...columns.map((column) => column.reduce((sum, stop) => sum + heightOf(stop, density) + density.gap, -density.gap)));
}

/** What is left of the height goes between the boxes. @param {Order} order @param {Density} density @param {number} h @returns {Density} */
function loosened(order, density, h) {
  const gaps = Math.max(1, ...order.columns.map((column) => column.length - 1));
  const more = Math.max(0, Math.floor((h - tallest(order, density)) / gaps));
  return { ...density, gap: Math.max(density.gap, Math.min(densities[0].gap, density.gap + more)) };
}

/** @param {Board} board @param {Order} order @param {Column[]} columns @param {Density} density @param {number} w @returns {BoardPlan} */
function place(board, order, columns, density, w) {
  const h = settle(order, density);
  // What is left goes to where lines cross over, and to the cells.
  const spare = Math.max(0, w - total(columns)) / Math.max(1, columns.length - 1);
  let x = 0;
  columns.forEach((column, i) => {
    const more = column.cells > count ? spare / 2 : 0;
    column.w += more;
    column.cells += more;
    column.x = x + before(column, i === 0) + (i > 0 ? cross + spare - more : 0);
    x = column.x + column.w;
  });
  /** @type {PlacedBox[]} */
  const boxes = [];
  order.columns.forEach((stops, i) => {
    for (const stop of stops) {
      if (stop.box < 0) continue;
      const [above, below] = [labelHeight * stop.above.length, labelHeight * stop.below.length];
      boxes[stop.box] = { box: board.boxes[stop.box], column: columns[i], x: columns[i].x, y: stop.y - stop.h / 2 + above, w: columns[i].w, h: stop.h - above - below };
    }
  });
  return { boxes, lines: runs(order, columns, boxes, density.lanes > 0), h };
}

/** Gives each stop its height: the tallest column is a stack, the others stand beside what they are joined to. @param {Order} order @param {Density} density */
function settle(order, density) {
  const [{ columns }, h] = [order, tallest(order, density)];
  for (const stop of columns.flat()) stop.h = heightOf(stop, density);
  const heights = columns.map((column) => column.reduce((sum, stop) => sum + stop.h + density.gap, 0));
  const first = heights.indexOf(Math.max(...heights));
  const turns = columns.map((_, i) => i).sort((a, b) => Math.abs(a - first) - Math.abs(b - first));
  for (const i of turns) {
    let top = 0;
    for (const stop of columns[i]) {
      const joints = i < first ? stop.right : i > first ? stop.left : [];
      const liked = joints.reduce((sum, joint) => sum + (i < first ? joint.y1 : joint.y0), 0) / joints.length - stop.h / 2;
      stop.y = Math.max(top, liked || 0);
      top = stop.y + stop.h + density.gap;
    }
    let bottom = h;
    for (const stop of [...columns[i]].reverse()) {
      stop.y = Math.round(Math.min(stop.y, bottom - stop.h));
      bottom = stop.y - density.gap;
      stop.y += stop.h / 2;
      attach(stop, density);
    }
  }
  return h;
}

/** Where lines come to a stop's two sides. @param {Stop} stop @param {Density} density */
function attach(stop, { pitch }) {
  const middle = stop.y + (labelHeight * (stop.above.length - stop.below.length)) / 2;
  /** @param {number} i @param {number} n @param {number} step */
  const at = (i, n, step) => middle + (i - (n - 1) / 2) * step;
  stop.left.forEach((joint, i) => (joint.y1 = at(i, stop.left.length, stop.rest ? 0 : pitch)));
  stop.right.forEach((joint, i) => (joint.y0 = at(i, stop.right.length, stop.rest ? 0 : Math.min(6, 14 / stop.right.length))));
}

/** @param {Box} box */
export const nameOf = (box) => `${box.name} ${othersIn(box)}`.trim();

/** How many a box stands for beside the one that it names: "+5". @param {Box} box */
export const othersIn = ({ name, for: all = 0 }) => (all > (name ? 1 : 0) ? `+${all - (name ? 1 : 0)}` : "");
