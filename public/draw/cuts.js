// Cuts: between two nodes that cannot reach each other runs a broken line with
// a bar across its middle. If only one direction is cut, an arrow runs into the bar.
// A partition cuts hundreds of pairs: a line runs between the halves. Where they
// are not side by side, and in a grid, the smaller stands on a tint. Of other cuts, each node has one short
// stub with a bar, pointing to where its messages no longer get; a grid has no room for these.
// A chosen node has its lines, if the picture has all pairs.

import { rimOf, traceWay, wayLength, wayOf, wayX, wayY } from "./ways.js";

/** @typedef {import("./stage.js").View} View */

const maxLines = 40; // pairs drawn as lines
const bar = 8; // half of a bar's length, in pixels

/** @param {CanvasRenderingContext2D} c @param {View} view */
export function drawCuts(c, view) {
  const count = view.picture.cut_from.length;
  if (count === 0) return;
  c.strokeStyle = view.theme.color("pink");
  c.lineWidth = 1.5;
  if (count + view.picture.cuts_hidden <= maxLines) drawLines(c, view, -1);
  else drawMany(c, view);
}

/** The lines that drawCuts left out, of one node. @param {CanvasRenderingContext2D} c @param {View} view @param {number} node */
export function drawCutsOf(c, view, node) {
  if (view.picture.cut_from.length <= maxLines || view.picture.cuts_hidden > 0) return;
  c.strokeStyle = view.theme.color("pink");
  c.lineWidth = 1;
  drawLines(c, view, node);
}

/** @param {CanvasRenderingContext2D} c @param {View} view @param {number} only the node concerned; -1: all */
function drawLines(c, { picture, plan }, only) {
  const { cut_from: from, cut_to: to } = picture;
  const nodes = plan.x.length;
  const pairs = new Set();
  for (let i = 0; i < from.length; i++) pairs.add(from[i] * nodes + to[i]);
  for (let i = 0; i < from.length; i++) {
    const [a, b] = [from[i], to[i]];
    if (a >= nodes || b >= nodes || (only >= 0 && a !== only && b !== only)) continue;
    const both = pairs.has(b * nodes + a);
    if (both && a > b) continue;
    const way = wayOf(plan, a, b);
    if (!plan.cards) way.bx = way.by = 0;
    drawLine(c, way, plan.r + 3, both);
  }
}

/**
 * @param {CanvasRenderingContext2D} c @param {import("./ways.js").Way} way
 * @param {number} rim where the line starts and ends @param {boolean} both directions
 */
function drawLine(c, way, rim, both) {
  const length = wayLength(way);
  if (length < 2 * rim) return;
  const [mx, my] = [wayX(way, 0.5), wayY(way, 0.5)];
  const [dx, dy] = [wayX(way, 0.51) - wayX(way, 0.49), wayY(way, 0.51) - wayY(way, 0.49)];
  const [ux, uy] = [dx / Math.hypot(dx, dy), dy / Math.hypot(dx, dy)];
  const stop = both ? rim : length / 2 + 2;
  c.setLineDash([5, 4]);
  c.beginPath();
  traceWay(c, way, rim / length, 1 - stop / length);
  c.stroke();
  c.setLineDash([]);
  c.beginPath();
  c.moveTo(mx - uy * bar, my + ux * bar);
  c.lineTo(mx + uy * bar, my - ux * bar);
  if (!both) {
    c.moveTo(mx - ux * 10 - uy * 5, my - uy * 10 + ux * 5);
    c.lineTo(mx - ux * 3, my - uy * 3);
    c.lineTo(mx - ux * 10 + uy * 5, my - uy * 10 - ux * 5);
  }
  c.stroke();
}

/** @param {CanvasRenderingContext2D} c @param {View} view */
function drawMany(c, view) {
  const { picture, plan, theme } = view;
  if (plan.grid && picture.apart_count) return tintRows(c, view, plan.grid);
  const halves = plan.cards ? null : halvesOf(picture);
  const line = halves && !plan.grid && divide(plan, halves);
  if (line) {
    c.beginPath();
    c.moveTo(line[0], line[1]);
    c.lineTo(line[2], line[3]);
    c.stroke();
  } else if (halves) tint(c, plan, halves[halves[0].length < halves[1].length ? 0 : 1], theme.color("pink"));
  else if (!plan.grid) drawStubs(c, view);
}

/** @param {CanvasRenderingContext2D} c @param {View} view */
function drawStubs(c, { picture, plan }) {
  const { x, y } = plan;
  c.beginPath();
  const half = plan.cards ? bar : Math.min(bar, plan.r * 0.7);
  const reach = plan.cards ? bar : Math.max(6, plan.r * 0.8);
  for (const [node, aim] of aimsOf(plan, picture)) {
    const [dx, dy] = [aim.x / aim.n - x[node], aim.y / aim.n - y[node]];
    const length = Math.hypot(dx, dy) || 1;
    const [ux, uy] = [dx / length, dy / length];
    const rim = rimOf(plan, node, ux, uy) + 2;
    const [sx, sy] = [x[node] + ux * rim, y[node] + uy * rim];
    const [ex, ey] = [sx + ux * reach, sy + uy * reach];
    c.moveTo(sx, sy);
    c.lineTo(ex, ey);
    c.moveTo(ex - uy * half, ey + ux * half);
    c.lineTo(ex + uy * half, ey - ux * half);
  }
  c.stroke();
}

/** @param {CanvasRenderingContext2D} c @param {import("./layout.js").Plan} plan @param {number[]} nodes @param {string} color */
function tint(c, { x, y, r, spacing }, nodes, color) {
  const radius = Math.min(r + 8, Math.max(r + 3, 0.8 * spacing));
  c.beginPath();
  for (const node of nodes) {
    c.moveTo(x[node] + radius, y[node]);
    c.arc(x[node], y[node], radius, 0, 2 * Math.PI);
  }
  fillTint(c, color);
}

/** Tints the nodes that are apart: in a grid they follow one another, row by row. @param {CanvasRenderingContext2D} c @param {View} view @param {import("./layout.js").Grid} grid */
function tintRows(c, { picture: { apart_first = 0, apart_count = 0 }, plan: { x, y, spacing }, theme }, { columns }) {
  const end = apart_first + apart_count;
  c.beginPath();
  for (let node = apart_first; node < end; ) {
    const count = Math.min(end - node, columns - (node % columns));
    c.rect(x[node] - spacing / 2, y[node] - spacing / 2, count * spacing, spacing);
    node += count;
  }
  fillTint(c, theme.color("pink"));
}

/** @param {CanvasRenderingContext2D} c @param {string} color */
function fillTint(c, color) {
  c.fillStyle = color;
  c.globalAlpha = 0.3;
  c.fill();
  c.globalAlpha = 1;
}

/** @typedef {Map<number, {x: number, y: number, n: number}>} Aims by sender: those it cannot reach, their places added up */

/** @param {{x: ArrayLike<number>, y: ArrayLike<number>}} plan @param {{cut_from: Uint32Array, cut_to: Uint32Array}} picture @returns {Aims} */
function aimsOf({ x, y }, { cut_from: from, cut_to: to }) {
  const aims = new Map();
  for (let i = 0; i < from.length; i++) {
    const aim = aims.get(from[i]) ?? { x: 0, y: 0, n: 0 };
    aim.x += x[to[i]];
    aim.y += y[to[i]];
    aim.n++;
    aims.set(from[i], aim);
  }
  return aims;
}

/**
 * The two halves that cannot reach each other; null if the cuts are of another kind. The nodes
 * of a half are cut off from the same ones: all of the other half, or one that stands for them.
 * @param {{cut_from: Uint32Array, cut_to: Uint32Array, cuts_hidden: number}} picture @returns {number[][] | null}
 */
function halvesOf({ cut_from: from, cut_to: to, cuts_hidden: hidden }) {
  /** @type {Map<number, number[]>} */
  const lost = new Map();
  from.forEach((node, i) => add(lost, node, to[i]));
  /** @type {Map<string, number[]>} */
  const sides = new Map();
  for (const [node, others] of lost) add(sides, others.join(), node);
  const [a, b] = sides.values();
  if (sides.size !== 2 || 2 * a.length * b.length !== from.length + hidden) return null;
  const apart = (/** @type {number[]} */ these, /** @type {number[]} */ those) => lost.get(these[0])?.every((node) => those.includes(node));
  return apart(a, b) && apart(b, a) ? [a, b] : null;
}

/** @template K @param {Map<K, number[]>} lists @param {K} key @param {number} node */
function add(lists, key, node) {
  if (!lists.get(key)?.push(node)) lists.set(key, [node]);
}

/**
 * The line between two halves; null if no line has all of one on either side. On an
 * oval the halves' middles would lead astray, so it is seen as a circle.
 * @param {{x: ArrayLike<number>, y: ArrayLike<number>}} plan @param {number[][]} halves @returns {number[] | null} x and y of both ends
 */
function divide({ x, y }, [a, b]) {
  const all = [...a, ...b];
  const [w, h] = [x, y].map((at) => Math.max(...all.map((node) => at[node])) - Math.min(...all.map((node) => at[node])) || 1);
  const middle = (/** @type {ArrayLike<number>} */ at, /** @type {number[]} */ half) => half.reduce((sum, node) => sum + at[node], 0) / half.length;
  const [dx, dy] = [(middle(x, b) - middle(x, a)) / w, (middle(y, b) - middle(y, a)) / h];
  const length = Math.hypot(dx, dy);
  if (length === 0) return null;
  const [ux, uy] = [dx / length, dy / length];
  /** @param {number} node */
  const across = (node) => (x[node] / w) * ux + (y[node] / h) * uy;
  /** @param {number} node */
  const along = (node) => (y[node] / h) * ux - (x[node] / w) * uy;
  const [near, far] = [Math.max(...a.map(across)), Math.min(...b.map(across))];
  if (near >= far) return null;
  const at = (near + far) / 2;
  const ends = all.map(along);
  return [Math.min(...ends) - 0.03, Math.max(...ends) + 0.03].flatMap((s) => [(at * ux - s * uy) * w, (at * uy + s * ux) * h]);
}
