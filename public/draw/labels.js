// The nodes' names on the stage: they never overlap. When not all whole names
// find room they are shortened to numbers, and when not all numbers do, only
// every second, fifth, tenth is shown: a scale to count by.

import { onStage } from "./laneplan.js";
import { shortRole } from "./names.js";

/** @typedef {{text: string, x: number, y: number, align: CanvasTextAlign, w: number}} Label */

/** In a tree around its root, a node's child may stand where its name would: then its number is turned about its node. */
const around = [0, 1, -1, 2, -2, 3, -3, 4].map((eighths) => (eighths * Math.PI) / 4);
const maxTurned = 100; // nodes

/**
 * @param {CanvasRenderingContext2D} c its font is set
 * @param {import("./frames.js").Scene} scene
 * @param {import("./layout.js").Plan} plan
 * @param {number} size the font's, in pixels
 * @param {number} width of the stage
 * @returns {Label[]}
 */
export function placeLabels(c, scene, plan, size, width) {
  if (!plan.lx) return [];
  const turns = scene.layout === "radial" && scene.nodes <= maxTurned ? around : [0];
  const whole = place(c, scene, plan, size, width, 1, [0], (role, member) => onStage(scene, `${role}/${member}`));
  if (whole?.every((label) => turns.length === 1 || isClear(label, plan, size))) return whole;
  for (const step of [1, 2, 5, 10, 20, 50, 100]) {
    const short = place(c, scene, plan, size, width, step, turns, (role, member) => shortRole(scene, role) + member);
    if (short) return short;
  }
  return [];
}

/**
 * Labels on every step-th member of each role, or null when two would overlap.
 * @param {CanvasRenderingContext2D} c
 * @param {import("./frames.js").Scene} scene
 * @param {import("./layout.js").Plan} plan
 * @param {number} size @param {number} width @param {number} step @param {number[]} turns tried for each
 * @param {(role: string, member: number) => string} name
 */
function place(c, scene, plan, size, width, step, turns, name) {
  /** @type {Label[]} */
  const placed = [];
  for (const role of scene.roles) {
    for (let member = 0; member < role.count; member += step) {
      const tried = turns.map((turn) => labelAt(c, plan, role.first + member, name(role.name, member), size, turn)).filter((one) => fits(one, placed, size, width));
      const label = turns.length > 1 ? tried.find((one) => isClear(one, plan, size)) : tried[0];
      if (!label) return null;
      placed.push(label);
    }
  }
  return placed;
}

/**
 * @param {CanvasRenderingContext2D} c
 * @param {import("./layout.js").Plan} plan
 * @param {number} node @param {string} text @param {number} size @param {number} turn an angle
 * @returns {Label}
 */
function labelAt(c, plan, node, text, size, turn) {
  const [lx, ly] = [/** @type {Float32Array} */ (plan.lx)[node], /** @type {Float32Array} */ (plan.ly)[node]];
  const [dx, dy] = [lx * Math.cos(turn) - ly * Math.sin(turn), lx * Math.sin(turn) + ly * Math.cos(turn)];
  const reach = plan.r + 8; // clear of the ring that marks a selection
  const align = dx > 0.35 ? "left" : dx < -0.35 ? "right" : "center";
  return {
    text,
    align,
    w: c.measureText(text).width,
    x: plan.x[node] + dx * reach,
    y: plan.y[node] + dy * (reach + size * 0.45),
  };
}

/** @param {Label} label @param {Label[]} placed @param {number} size @param {number} width */
function fits(label, placed, size, width) {
  const left = leftOf(label);
  if (left < 2 || left + label.w > width - 2) return false;
  return placed.every((p) => {
    const other = leftOf(p);
    return Math.abs(p.y - label.y) >= size + 1 || other + p.w + 4 <= left || left + label.w + 4 <= other;
  });
}

/** Whether it lies on no node. @param {Label} label @param {import("./layout.js").Plan} plan @param {number} size */
function isClear(label, { x, y, r }, size) {
  const middle = leftOf(label) + label.w / 2;
  return x.every((_, i) => Math.abs(x[i] - middle) >= r + label.w / 2 || Math.abs(y[i] - label.y) >= r + size / 2);
}

/** @param {Label} label */
export function leftOf(label) {
  return label.align === "left" ? label.x : label.align === "right" ? label.x - label.w : label.x - label.w / 2;
}
