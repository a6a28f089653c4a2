// Where the cards of several systems stand that do the same work side by side: a lane
// for each system, from left to right its first role, what is between, and its last
// role. A system's roles are those whose names begin alike: "kafka-producer" and
// "kafka-broker" are of the lane "kafka".

import { level, share } from "./cardplan.js";

/** @typedef {import("./frames.js").Scene} Scene */
/** @typedef {import("./cardplan.js").Size} Size */

/** @param {string} role */
export const laneOf = (role) => role.slice(0, Math.max(0, role.indexOf("-")));

/**
 * The roles of each lane, by index.
 * @param {Scene} scene
 * @returns {{name: string, roles: number[]}[]}
 */
function lanesOf(scene) {
  /** @type {{name: string, roles: number[]}[]} */
  const lanes = [];
  scene.roles.forEach((role, i) => {
    const name = laneOf(role.name);
    if (lanes[lanes.length - 1]?.name !== name) lanes.push({ name, roles: [] });
    lanes[lanes.length - 1].roles.push(i);
  });
  return lanes;
}

const caption = 18; // above each lane, in pixels at scale 1
const margin = 8;
const between = 6; // two cards of one role

/**
 * @param {Scene} scene
 * @param {Size[]} wanted by role
 * @param {number} w @param {number} h of the stage, in CSS pixels
 * @param {number} scale of texts
 * @returns {import("./layout.js").Plan} of dots, when cards would be too small to be read
 */
export function lanesPlan(scene, wanted, w, h, scale) {
  const lanes = lanesOf(scene);
  const columns = Math.max(...lanes.map(({ roles }) => roles.length));
  /** The column of a lane's role: the last one stands at the right, however many there are. @param {number[]} roles @param {number} i */
  const columnOf = (roles, i) => (i > 0 && i === roles.length - 1 ? columns - 1 : i);
  const sides = Array.from({ length: columns }, () => ({ liked: 0, needed: 0 }));
  for (const { roles } of lanes) {
    roles.forEach((role, i) => {
      const side = sides[columnOf(roles, i)];
      side.liked = Math.max(side.liked, wanted[role].w);
      side.needed = Math.max(side.needed, wanted[role].whole ?? 0);
    });
  }
  const leastFly = 30 * scale;
  const room = w - 2 * margin * scale - (columns - 1) * leastFly;
  const widths = share(sides, sides.map(() => 1), room);
  const fly = columns > 1 ? leastFly + (room - widths.reduce((sum, side) => sum + side, 0)) / (columns - 1) : 0;
  const lefts = widths.map((_, c) => margin * scale + widths.slice(0, c).reduce((sum, side) => sum + side + fly, 0));

  // A lane is as high as its highest column.
  const needs = lanes.map(({ roles }) => Math.max(...roles.map((r) => scene.roles[r].count * (wanted[r].h + between * scale))));
  const free = h - lanes.length * caption * scale;
  const heights = needs.reduce((sum, need) => sum + need, 0) > free ? level(needs, lanes.map(() => 1), free) : needs;
  const rest = (free - heights.reduce((sum, height) => sum + height, 0)) / lanes.length;

  const n = scene.nodes;
  const [x, y, cw, ch] = [new Float32Array(n), new Float32Array(n), new Float32Array(n), new Float32Array(n)];
  let smallest = 30 * scale; // of the heights, with what is enough to be read
  /** @type {{text: string, x: number, y: number}[]} */
  const captions = [];
  let top = 0;
  for (const [l, { name, roles }] of lanes.entries()) {
    top += rest / 2;
    captions.push({ text: name, x: lefts[0], y: top + (caption / 2) * scale });
    top += caption * scale;
    for (const [i, r] of roles.entries()) {
      const { first, count } = scene.roles[r];
      const c = columnOf(roles, i);
      const each = Math.min(wanted[r].h, heights[l] / count - between * scale);
      smallest = Math.min(smallest, each);
      for (let k = 0; k < count; k++) {
        const node = first + k;
        x[node] = lefts[c] + widths[c] / 2;
        y[node] = top + heights[l] / 2 + (k - (count - 1) / 2) * (each + between * scale);
        [cw[node], ch[node]] = [widths[c], each];
      }
    }
    top += heights[l] + rest / 2;
  }
  if (smallest < 30 * scale || Math.min(...widths) < 60 * scale) {
    return { x, y, r: Math.max(3, Math.min(8 * scale, smallest / 2)), spacing: smallest, lx: null, ly: null, captions, grid: null, cards: null };
  }
  const lines = { tall: false, bands: lanes.map(({ roles }) => roles), lines: lanes.map(() => 1), zoom: 1, gap: between };
  return { x, y, r: 0, spacing: 1000, lx: null, ly: null, captions, grid: null, cards: { w: cw, h: ch, ways: [], zoom: 1, stageW: w, stageH: h, lines } };
}

/**
 * The same for a screen whose letters are enlarged: cards in the usual size say more than large dots.
 * @type {typeof lanesPlan}
 */
export function lanesOnScreen(scene, wanted, w, h, scale) {
  const large = lanesPlan(scene, wanted, w, h, scale);
  if (large.cards || scale === 1) return large;
  const small = lanesPlan(scene, wanted.map((size) => ({ w: size.w / scale, h: size.h / scale, whole: (size.whole ?? 0) / scale })), w, h, 1);
  return small.cards ? { ...small, cards: { ...small.cards, zoom: 1 / scale } } : large;
}
