// What the sequence view draws: the scale of time, what the nodes did, and where each
// packet's line runs.

import { hatch } from "./cells.js";
import { cross } from "./shapes.js";

/** @typedef {import("./sequence.js").Sequence} Sequence */
/** @typedef {import("./theme.js").Theme} Theme */
/**
 * Where the diagram stands: lanes from left to right, time from top to bottom.
 * @typedef {object} Box
 * @property {number} top @property {number} bottom
 * @property {number} left of the first lane @property {number} step from lane to lane
 * @property {number} right end of the paper
 * @property {number} from @property {number} to instants in microseconds
 */
/** @typedef {{x0: number, y0: number, x1: number, y1: number}} Line */

// Values of Sequence.fate, span_doing, mark_kind and lit: wasm/api/sequence.go.
export const FLYING = 0;
export const LOST = 2;
export const REFUSED = 3;
export const DOOMED = 4;
const [WAIT, DOWN, HELD] = [2, 3, 4];
const [CRASH, START] = [1, 2];
const STORY = 1;

const maxNotes = 120; // with more they would be a line

/** @param {Box} box @param {number} node */
export const laneX = (box, node) => box.left + node * box.step;

/** @param {Box} box @param {number} at */
export const timeY = (box, at) => box.top + ((at - box.from) / Math.max(1, box.to - box.from)) * (box.bottom - box.top);

/** The line of packet i, as far as it has come within the box. @param {Sequence} q @param {number} i @param {Box} box @returns {Line} */
export function lineOf(q, i, box) {
  const end = Math.min(q.end[i], box.to);
  const flown = end < q.end[i] ? (end - q.sent[i]) / (q.end[i] - q.sent[i]) : 1;
  const way = q.fate[i] === LOST || q.fate[i] === DOOMED ? flown / 2 : flown;
  const [a, b] = [laneX(box, q.sender[i]), laneX(box, q.receiver[i])];
  return { x0: a, y0: timeY(box, q.sent[i]), x1: a + (b - a) * way, y1: timeY(box, end) };
}

const oneInstant = 10; // microseconds: lines closer than this cannot be told apart
const row = 24; // of a packet shown by its order, in pixels at scale 1

/**
 * The packets of a stretch in which everything falls on one instant, as if one
 * began after the other had ended, in units of rows; null if time tells them
 * apart. What the nodes did meanwhile took no time and has no place.
 * @param {Sequence} q @returns {Sequence | null}
 */
export function inOrder(q) {
  const first = Math.min(...q.sent);
  if (q.bins || q.id.length < 2 || Math.max(...q.end, ...q.sent) - first > oneInstant) return null;
  const none = new Float64Array(0);
  return {
    ...q, sent: q.id.map((_, i) => i + 0.25), end: q.id.map((_, i) => i + 0.75),
    span_node: new Uint32Array(0), span_from: none, span_to: none, mark_node: new Uint32Array(0), mark_at: none, mark_id: none,
    band_a: [], band: new Uint32Array(q.id.length), past_to: none, future_from: none,
  };
}

/** The stretch of rows for which there is room, the last ones. @param {number} rows @param {number} height @param {number} scale */
export function rowsShown(rows, height, scale) {
  const room = Math.max(2, Math.floor(height / (row * scale)));
  const from = Math.max(0, rows - room);
  return { from, to: from + room };
}

/** The packet, of those shown, whose line is nearest to a point, 0 when none is within reach. @param {Sequence} q @param {number[]} shown @param {Box} box @param {number} x @param {number} y @param {number} reach */
export function nearestPassage(q, shown, box, x, y, reach) {
  let [best, least] = [0, reach];
  for (const i of shown) {
    const { x0, y0, x1, y1 } = lineOf(q, i, box);
    const [dx, dy] = [x1 - x0, y1 - y0];
    const t = Math.max(0, Math.min(1, ((x - x0) * dx + (y - y0) * dy) / (dx * dx + dy * dy || 1)));
    const d = Math.hypot(x0 + dx * t - x, y0 + dy * t - y);
    if (d < least) [best, least] = [q.id[i], d];
  }
  return best;
}

/** Whether mark i has to do with what is followed. @param {Sequence} q @param {number} i */
const isRelated = (q, i) => q.mark_way[i] > 0 || (q.picked > 0 && q.mark_id[i] === q.picked);

/** Of too many marks, only crashes, starts and those of a message's story are drawn. @param {Sequence} q @param {number} i */
const isDrawn = (q, i) => q.mark_id.length <= maxNotes || q.mark_kind[i] === CRASH || q.mark_kind[i] === START || (q.lit === STORY && isRelated(q, i));

/** The mark at a point, 0 for none. @param {Sequence} q @param {Box} box @param {number} x @param {number} y @param {number} reach */
export function markAt(q, box, x, y, reach) {
  const i = q.mark_at.findIndex((at, i) => isDrawn(q, i) && Math.hypot(laneX(box, q.mark_node[i]) - x, timeY(box, at) - y) < reach);
  return i < 0 ? 0 : q.mark_id[i];
}

/** @param {CanvasRenderingContext2D} c @param {Theme} theme @param {Box} box @param {number} unit microseconds from tick to tick */
export function drawTime(c, theme, box, unit) {
  c.textAlign = "right";
  c.textBaseline = "middle";
  c.fillStyle = theme.muted;
  c.strokeStyle = theme.line;
  c.lineWidth = 1;
  c.beginPath();
  for (let at = Math.ceil(Math.max(0, box.from) / unit) * unit; at <= box.to; at += unit) {
    const y = Math.round(timeY(box, at)) + 0.5;
    c.moveTo(box.left - box.step / 2, y);
    c.lineTo(box.right, y);
    c.fillText(timeText(at, unit), box.left - box.step / 2 - 6, y);
  }
  c.stroke();
}

/** An instant, as exact as its neighbours need. @param {number} at @param {number} unit in microseconds */
export function timeText(at, unit) {
  if (unit >= 10_000) return `${(at / 1e6).toFixed(unit >= 1e6 ? 0 : unit >= 100_000 ? 1 : 2)} s`;
  if (unit >= 10) return `${+(at / 1000).toFixed(unit >= 1000 ? 0 : unit >= 100 ? 1 : 2)} ms`;
  return `${at} µs`;
}

/** What the nodes did: a bar for work, a hatched one for waiting, none where a node is down. @param {CanvasRenderingContext2D} c @param {Theme} theme @param {Sequence} q @param {Box} box */
export function drawDoings(c, theme, q, box) {
  const half = Math.min(6 * theme.scale, box.step * 0.3);
  for (let i = 0; i < q.span_node.length; i++) {
    const x = laneX(box, q.span_node[i]);
    // What lasted until the data came lasts until now, as far as is known.
    const to = q.span_to[i] >= q.now ? Math.max(box.to, q.now) : q.span_to[i];
    const [y, h] = [timeY(box, q.span_from[i]), timeY(box, to) - timeY(box, q.span_from[i])];
    const what = q.span_doing[i];
    c.fillStyle = theme.paper;
    c.fillRect(x - half, y, 2 * half, h);
    if (what === DOWN || what === HELD) {
      c.strokeStyle = what === DOWN ? theme.edge : theme.muted;
      c.lineWidth = 1;
      c.setLineDash(what === DOWN ? [1, 5] : [4, 3]);
      c.beginPath();
      c.moveTo(x, y);
      c.lineTo(x, y + h);
      c.stroke();
      c.setLineDash([]);
      continue;
    }
    const color = what === WAIT ? theme.muted : theme.color("orange");
    if (what === WAIT) hatch(c, color, x - half, y, 2 * half, h);
    else {
      c.globalAlpha = 0.35;
      c.fillStyle = color;
      c.fillRect(x - half, y, 2 * half, h);
      c.globalAlpha = 1;
    }
    c.strokeStyle = color;
    c.lineWidth = 1;
    c.strokeRect(x - half, y, 2 * half, h);
  }
}

/** How far a node's own doings led to the picked event, and from where on they followed from it. @param {CanvasRenderingContext2D} c @param {Theme} theme @param {Sequence} q @param {Box} box */
export function drawLineage(c, theme, q, box) {
  const until = Math.max(q.until, box.to);
  c.lineWidth = 3;
  for (let i = 0; i < q.past_to.length; i++) {
    for (const [from, to, color] of /** @type {[number, number, string][]} */ ([[0, q.past_to[i], theme.ink], [q.future_from[i], until, theme.accent]])) {
      if (from < 0 || to < from) continue;
      c.strokeStyle = color;
      c.beginPath();
      c.moveTo(laneX(box, i), Math.max(box.top, timeY(box, from)));
      c.lineTo(laneX(box, i), Math.max(box.top, Math.min(box.bottom, timeY(box, to))));
      c.stroke();
    }
  }
}

/** Those that have to do with what is followed, or the others. @param {CanvasRenderingContext2D} c @param {Theme} theme @param {Sequence} q @param {Box} box @param {boolean} lit */
export function drawMarks(c, theme, q, box, lit) {
  const arm = 5 * theme.scale;
  for (let i = 0; i < q.mark_node.length; i++) {
    const [x, y, kind] = [laneX(box, q.mark_node[i]), timeY(box, q.mark_at[i]), q.mark_kind[i]];
    if (isRelated(q, i) !== lit || !isDrawn(q, i)) continue;
    c.strokeStyle = c.fillStyle = theme.ink;
    c.lineWidth = 2;
    c.beginPath();
    if (kind === CRASH) cross(c, x, y, arm);
    else if (kind === START) c.arc(x, y, arm * 0.8, 0, 2 * Math.PI);
    else if (lit && q.lit === STORY) c.rect(x - 3, y - 3, 6, 6);
    else c.rect(x - 1.5, y - 1.5, 3, 3);
    if (kind === CRASH || kind === START) c.stroke();
    else c.fill();
  }
}
