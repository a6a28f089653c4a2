// Where the cards of several systems stand that do the same work side by side: a lane
// for each system, from left to right its first role, what is between, and its last
// role. A system's roles are those whose names begin alike: "kafka-producer" and
// "kafka-broker" are of the lane "kafka".

import { level, share } from "./cardplan.js";

/** @typedef {import("./frames.js").Scene} Scene */
/** @typedef {import("./cardplan.js").Size} Size */

/** @param {string} role */
const laneOf = (role) => role.slice(0, Math.max(0, role.indexOf("-")));

/** A name as the stage has it: a lane's own part stands above the lane. @param {Scene} scene @param {string} name */
export const onStage = (scene, name) => (scene.layout === "lanes" ? name.slice(laneOf(name).length + 1) : name);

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
const apart = 8; // two lanes that stand abreast, besides their margins

/**
 * @param {Scene} scene
 * @param {Size[]} wanted by role
 * @param {number} w @param {number} h of the stage, in CSS pixels
 * @param {number} scale of texts
 * @param {number} abreast so many lanes stand side by side
 * @returns {import("./layout.js").Plan} of dots, when cards would be too small to be read
 */
export function lanesPlan(scene, wanted, w, h, scale, abreast = 1) {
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
  const leastFly = (abreast > 1 ? 26 : 30) * scale;
  const laneW = (w - (abreast - 1) * apart * scale) / abreast;
  const room = laneW - 2 * margin * scale - (columns - 1) * leastFly;
  const widths = share(sides, sides.map(() => 1), room);
  const fly = columns > 1 ? leastFly + (room - widths.reduce((sum, side) => sum + side, 0)) / (columns - 1) : 0;
  const lefts = widths.map((_, c) => margin * scale + widths.slice(0, c).reduce((sum, side) => sum + side + fly, 0));

  // A row of lanes is as high as its highest column.
  const rows = Array.from({ length: Math.ceil(lanes.length / abreast) }, (_, row) => lanes.slice(row * abreast, (row + 1) * abreast));
  const needs = rows.map((row) => Math.max(...row.flatMap(({ roles }) => roles).map((r) => scene.roles[r].count * (wanted[r].h + between * scale))));
  const free = h - rows.length * caption * scale;
  const heights = needs.reduce((sum, need) => sum + need, 0) > free ? level(needs, rows.map(() => 1), free) : needs;
  const rest = (free - heights.reduce((sum, height) => sum + height, 0)) / rows.length;

  const n = scene.nodes;
  const [x, y, cw, ch] = [new Float32Array(n), new Float32Array(n), new Float32Array(n), new Float32Array(n)];
  let smallest = 30 * scale; // of the heights, with what is enough to be read
  /** @type {{text: string, x: number, y: number}[]} */
  const captions = [];
  for (const [l, { name, roles }] of lanes.entries()) {
    const row = Math.floor(l / abreast);
    const left = (l % abreast) * (laneW + apart * scale);
    const top = heights.slice(0, row).reduce((sum, height) => sum + height + rest + caption * scale, rest / 2 + caption * scale);
    captions.push({ text: name, x: left + lefts[0], y: top - (caption / 2) * scale });
    for (const [i, r] of roles.entries()) {
      const { first, count } = scene.roles[r];
      const c = columnOf(roles, i);
      const each = Math.min(wanted[r].h, heights[row] / count - between * scale);
      smallest = Math.min(smallest, each);
      for (let k = 0; k < count; k++) {
        const node = first + k;
        x[node] = left + lefts[c] + widths[c] / 2;
        y[node] = top + heights[row] / 2 + (k - (count - 1) / 2) * (each + between * scale);
        [cw[node], ch[node]] = [widths[c], each];
      }
    }
  }
  /** Each lane's name comes down to its first node, or it would seem to be of the lane above. @param {(node: number) => number} half of a node's height */
  const lowered = (half) => captions.map((name, l) => {
    const { first } = scene.roles[lanes[l].roles[0]];
    return { ...name, y: Math.max(name.y, y[first] - half(first) - ((caption + between) / 2) * scale) };
  });
  if (smallest < 30 * scale || Math.min(...widths) < 60 * scale) {
    const r = Math.max(3, Math.min(8 * scale, smallest / 2));
    const names = abreast === 1 && smallest >= 16 * scale ? nameSides(scene, smallest < 22 * scale) : { lx: null, ly: null };
    // Abreast, a name is wider than its lane's first column.
    return { x, y, r, spacing: smallest, ...names, captions: abreast > 1 ? captions : lowered(() => r), grid: null, cards: null };
  }
  const lines = { tall: false, bands: lanes.map(({ roles }) => roles), lines: lanes.map(() => 1), zoom: 1, gap: between };
  return { x, y, r: 0, spacing: 1000, lx: null, ly: null, captions: lowered((node) => ch[node] / 2), grid: null, cards: { w: cw, h: ch, ways: [], zoom: 1, stageW: w, stageH: h, lines } };
}

/**
 * Where the dots' names stand: below a single one, and to the left of those that stand above one another.
 * @param {Scene} scene @param {boolean} low there is no room below: a single one has its name to the right
 */
function nameSides({ nodes, roles }, low) {
  const [lx, ly] = [new Float32Array(nodes), new Float32Array(nodes)];
  for (const { first, count } of roles) {
    if (count > 1) lx.fill(-1, first, first + count);
    else if (low) lx[first] = 1;
    else ly[first] = 1;
  }
  return { lx, ly };
}

/**
 * The plan that suits a screen. On a wide and low one, two lanes abreast show more
 * of each card. Where letters are enlarged, cards in the usual size say more than large dots.
 * @param {Scene} scene @param {Size[]} wanted by role
 * @param {number} w @param {number} h @param {number} scale
 * @returns {import("./layout.js").Plan}
 */
export function lanesOnScreen(scene, wanted, w, h, scale) {
  const [single, double] = [1, 2].map((abreast) => lanesPlan(scene, wanted, w, h, scale, abreast));
  const large = said(scene, wanted, double) > Math.max(said(scene, wanted, single) + 0.1, 0.8) ? double : single;
  if (large.cards) return large;
  const small = lanesPlan(scene, wanted.map((size) => ({ w: size.w / scale, h: size.h / scale, whole: (size.whole ?? 0) / scale })), w, h, 1);
  if (small.cards) return { ...small, cards: { ...small.cards, zoom: 1 / scale } };
  // Dots: two lanes abreast if they are larger so; else as few as leave room for them between the names.
  if (double.r > single.r) return double;
  return [single, double].find((plan) => plan.spacing > 0) ?? lanesPlan(scene, wanted, w, h, scale, lanesOf(scene).length);
}

/** How much of what it must say the worst card has room for: 1 is all. @param {Scene} scene @param {Size[]} wanted @param {import("./layout.js").Plan} plan */
function said(scene, wanted, { cards }) {
  if (!cards) return 0;
  return Math.min(1, ...scene.roles.flatMap(({ first }, r) => [cards.w[first] / (wanted[r].whole ?? wanted[r].w), cards.h[first] / (wanted[r].bare ?? wanted[r].h)]));
}
