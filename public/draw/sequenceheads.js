// The lanes of the sequence view and their names. Of a crowd the engine chooses a few
// nodes; the others share the last lane.

import { say } from "./language.js";
import { nodeName, roleOf, shortRole } from "./names.js";
import { laneX, timeY } from "./sequencelanes.js";
import { widthOf } from "./texts.js";

/** @typedef {import("./sequence.js").Frame} Frame */
/** @typedef {import("./frames.js").Scene} Scene */
/** @typedef {import("./sequencelanes.js").Box} Box */
/** @typedef {import("./theme.js").Theme} Theme */

const words = { others: { en: "others", zh: "其余" } };

/** The frame with lanes in the place of nodes. @param {Frame} q @returns {Frame} */
export function onLanes(q) {
  if (!q.others) return q;
  const lane = (/** @type {number} */ node) => (q.lanes.includes(node) ? q.lanes.indexOf(node) : q.lanes.length);
  return { ...q, sender: q.sender.map(lane), receiver: q.receiver.map(lane), span_node: q.span_node.map(lane), mark_node: q.mark_node.map(lane) };
}

/** The node of a crowd whose name is at x, -1 for none. @param {Frame} q @param {Box} box @param {number} x */
export const headAt = (q, box, x) => q.lanes[Math.round((x - box.left) / box.step)] ?? -1;

/** @param {Scene} scene @param {Frame} q @param {number} lane */
export const laneTitle = (scene, q, lane) => (!q.others ? nodeName(scene, lane) : lane < q.lanes.length ? nodeName(scene, q.lanes[lane]) : say(words.others));

/** @param {CanvasRenderingContext2D} c its font is set @param {Theme} theme @param {Scene} scene @param {Frame} q @param {Box} box */
export function drawLanes(c, theme, scene, q, box) {
  const nodes = q.others ? [...q.lanes] : Array.from({ length: scene.nodes }, (_, i) => i);
  const top = q.others ? box.top : Math.max(box.top, timeY(box, 0)); // names in two rows need their lanes close by
  c.strokeStyle = theme.edge;
  c.lineWidth = 1;
  c.beginPath();
  nodes.forEach((_, i) => {
    const x = Math.round(laneX(box, i)) + 0.5;
    c.moveTo(x, top);
    c.lineTo(x, box.bottom);
  });
  c.stroke();
  c.textAlign = "center";
  c.textBaseline = "middle";
  const { names, rows } = laneNames(c, scene, nodes, box.step, q.others ? say(words.others) : "");
  names.forEach((name, i) => {
    if (!name) return;
    c.fillStyle = i === nodes.length ? theme.muted : nodes[i] === q.centre ? theme.accent : theme.ink;
    const y = rows === 1 ? box.top - 15 * theme.scale : box.top * (i % 2 ? 0.72 : 0.3);
    c.fillText(name, Math.min(laneX(box, i), box.right - widthOf(c, name) / 2), y);
  });
  if (!q.others) return;
  const wide = Math.min(12 * theme.scale, box.step * 0.6);
  c.globalAlpha = 0.18;
  c.fillStyle = theme.muted;
  c.fillRect(laneX(box, nodes.length) - wide / 2, top, wide, box.bottom - top);
  c.globalAlpha = 1;
}

/**
 * The lanes' names: whole if they fit, else shortened. If even those do not fit, only every nth is shown;
 * but those of a crowd or of several roles, which cannot be counted off, stand in two rows.
 * @param {CanvasRenderingContext2D} c @param {Scene} scene @param {number[]} nodes @param {number} step @param {string} others the last lane's name, in a crowd
 */
export function laneNames(c, scene, nodes, step, others) {
  const last = others ? [others] : [];
  const widest = (/** @type {string[]} */ names) => Math.max(...names.map((name) => widthOf(c, name))) + 6;
  const whole = nodes.map((node) => nodeName(scene, node)).concat(last);
  if (widest(whole) <= step) return { names: whole, rows: 1 };
  const short = nodes.map((node) => shortRole(scene, roleOf(scene, node).name) + (node - roleOf(scene, node).first)).concat(last);
  const every = Math.ceil(widest(short) / step);
  const fitsTwoRows = short.every((name, i) => i < 2 || widthOf(c, name) + widthOf(c, short[i - 2]) + 4 <= 4 * step);
  if (others || (scene.roles.length > 1 && fitsTwoRows)) return { names: short, rows: Math.min(every, 2) };
  return { names: short.map((name, i) => (i % every === 0 ? name : "")), rows: 1 };
}
