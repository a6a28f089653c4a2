// Where cards stand: a band for each role, a column or on a tall stage a row;
// later roles may share one. Of all ways to break the bands into lines, the one
// is taken that shows most of every card; the room that is left goes between
// the bands, where the packets fly.

import { gridSide } from "./edges.js";

/**
 * What a plan knows of cards. Its x and y are their middles.
 * @typedef {object} Cards
 * @property {Float32Array} w @property {Float32Array} h of each node's card
 * @property {(import("./ways.js").Way | undefined)[]} ways found so far, by sender * nodes + receiver
 * @property {number} zoom of their contents: more than 1 on a stage with room to spare, less where enlarged letters have none
 * @property {number} stageW @property {number} stageH
 * @property {Lines} lines how the roles are broken, to stay with it
 */
/** @typedef {{w: number, h: number, name?: number, whole?: number, bare?: number, lean?: number}} Size what a card would like to have, alike for all of a role; name: the width in which its name is whole; whole: that in which no text of it is cut; bare: the height in which no row lacks its label; lean: that in which each has a line */
/**
 * How the roles are broken into lines.
 * @typedef {object} Lines
 * @property {boolean} tall bands are rows
 * @property {number[][]} bands the roles of each, by index
 * @property {number[]} lines of each band
 * @property {number} zoom @property {number} gap
 */

/** What is tried: a zoom of the cards' contents, and the least gap between neighbours in pixels at scale 1. */
const zooms = [[1, 14], [1, 6], [1.15, 14], [1.3, 14], [0.85, 6]];
const leastLetters = 1.2; // only enlarged letters are made smaller, and stay so much larger than the usual ones
const oneLine = 50; // height of a card in which a line stands below its name, at scale 1
const shortFly = 26; // room for a packet between two cards, at scale 1
const maxMergedRoles = 6;
const maxTried = 1000; // ways to break the roles into lines

/**
 * @param {import("./frames.js").Scene} scene
 * @param {Size[]} wanted by role
 * @param {number} w @param {number} h of the stage, in CSS pixels
 * @param {number} scale of texts
 * @param {Lines | null} before what stood there until now: kept while it is nearly as good
 * @returns {import("./layout.js").Plan | null} null when cards would be too small to be read
 */
export function cardsPlan(scene, wanted, w, h, scale, before) {
  const kept = JSON.stringify(before);
  /** @type {Layout | null} */
  let best = null;
  /** @type {Layout | null} */
  let present = null;
  const fork = scene.layout === "fork" && scene.roles.length > 2;
  const pairs = scene.layout === "pairs";
  const grids = scene.roles.map((role) => gridSide(scene, role));
  for (const bands of fork ? [forked(scene.roles.length)] : partitions(scene.roles.length)) {
    if (pairs && bands.length < scene.roles.length) continue;
    const counts = bands.map((roles) => roles.reduce((sum, r) => sum + scene.roles[r].count, 0));
    const merged = fork ? 0 : scene.roles.length - bands.length;
    const sizes = zooms.map(([zoom]) => bands.map((roles) => {
      /** @param {(size: Size) => number} side */
      const most = (side) => zoom * Math.max(...roles.map((r) => side(wanted[r])));
      return { w: most((size) => size.w), h: most((size) => size.h), name: most((size) => size.name ?? 0), whole: most((size) => size.whole ?? 0), bare: most((size) => size.bare ?? 0), lean: most((size) => Math.min(size.bare ?? 0, size.lean ?? Infinity)) };
    }));
    for (const lines of breaks(bands, counts, fork)) {
      if (pairs && lines.some((k) => k !== lines[0])) continue;
      for (const tall of [h > w, h <= w]) {
        const inRow = lines.map((k, i) => (tall ? Math.ceil(counts[i] / k) : k));
        if (bands.some((roles, i) => roles.some((r) => grids[r] && (roles.length > 1 || inRow[i] !== grids[r])))) continue;
        for (const [i, [zoom, gap]] of zooms.entries()) {
          if (zoom < 1 && zoom * scale < leastLetters) continue;
          const wishes = pairs ? opposite(sizes[i], tall) : sizes[i];
          const layout = tryLines(counts, wishes, w, h, scale, { tall, bands, lines, zoom, gap });
          if (!layout || (zoom > 1 && layout.shown < 1)) continue;
          layout.score -= (tall ? 0.1 : 0.3) * merged;
          if (fork && mixes(scene, layout.broken)) layout.score -= 0.3;
          if (tall === h > w) layout.score *= 1.05;
          if (before && JSON.stringify(layout.broken) === kept) present = layout;
          if (!best || layout.score > best.score) best = layout;
        }
      }
    }
  }
  if (best && present && present.score * 1.15 >= best.score && !showsMore(best, present)) best = present;
  return best && place(scene, best, w, h);
}

/** Makes the cards of all bands equally wide across, so that client/2 stands opposite server/2. @param {Required<Size>[]} sizes by band @param {boolean} tall */
function opposite(sizes, tall) {
  const side = Math.max(...sizes.map((size) => (tall ? size.w : size.h)));
  return sizes.map((size) => (tall ? { ...size, w: side } : { ...size, h: side }));
}

/** Whether a layout is worth a move for what the present one hides: it shows all, or clearly more. @param {Layout} layout @param {Layout} present */
function showsMore(layout, present) {
  return layout.shown > present.shown + (layout.shown > 0.999 ? 0.001 : 0.1);
}

/** The ways to put roles into bands, in their order. The first, who calls, has one to itself. @param {number} roles @returns {number[][][]} */
function partitions(roles) {
  /** @type {number[][][]} */
  let all = [[[0]]];
  for (let r = 1; r < roles; r++) {
    all = all.flatMap((bands) => {
      const apart = [...bands, [r]];
      if (bands.length === 1 || roles > maxMergedRoles) return [apart];
      return [apart, [...bands.slice(0, -1), [...bands[bands.length - 1], r]]];
    });
  }
  return all;
}

/** A band for each role, but the last two share one: both are fed by the role before. @param {number} roles */
const forked = (roles) => [...Array.from({ length: roles - 2 }, (_, r) => [r]), [roles - 2, roles - 1]];

/** Whether a fork's last two roles, broken into several rows and columns, meet within a row. @param {import("./frames.js").Scene} scene @param {Lines} broken */
function mixes(scene, { tall, lines }) {
  const [first, second] = scene.roles.slice(-2).map((role) => role.count);
  const k = lines[lines.length - 1];
  const inRow = tall ? Math.ceil((first + second) / k) : k;
  return inRow < first + second && first % inRow !== 0;
}

/** Every way to break each band into a few lines; roles that share one stand in one line, but in a fork. @param {number[][]} bands @param {number[]} counts @param {boolean} fork @returns {number[][]} */
function breaks(bands, counts, fork) {
  /** @type {number[][]} */
  let all = [[]];
  const most = Math.max(1, Math.min(6, Math.floor(maxTried ** (1 / Math.max(1, counts.length)))));
  counts.forEach((count, i) => {
    const last = bands[i].length > 1 && !fork ? 1 : Math.min(Math.max(1, count), most);
    all = all.flatMap((start) => Array.from({ length: last }, (_, k) => [...start, k + 1]));
  });
  return all;
}

/**
 * Along is the direction from band to band, across the one from card to card within a line.
 * @typedef {object} Layout
 * @property {Lines} broken @property {Size[]} sizes by band @property {number} score
 * @property {number} shown how much of the cards: 1 is all
 * @property {number} between lines of one band @property {number} across between cards of a line
 * @property {number} fly between bands @property {number} used along
 */

/**
 * Shares the room for several bands: each gets what it would like, or else
 * first what its texts need.
 * @param {{liked: number, needed: number}[]} sides of a card of each band @param {number[]} lines of each @param {number} room for all of them
 */
export function share(sides, lines, room) {
  /** @param {"liked" | "needed"} what */
  const sum = (what) => sides.reduce((total, side, i) => total + lines[i] * side[what], 0);
  const [liked, needed] = [sum("liked"), sum("needed")];
  if (room >= liked) return sides.map((side) => side.liked);
  if (room < needed) return level(sides.map((side) => side.needed), lines, room);
  return sides.map((side) => side.needed + ((side.liked - side.needed) * (room - needed)) / (liked - needed));
}

/**
 * Heights of bands where all rows can have a line, but not all a label: the bands that need
 * least for theirs get it first. null if there is room for all labels, or not even for the lines.
 * @param {Required<Size>[]} wanted by band @param {number[]} lines of each @param {number} room
 */
function shareLabels(wanted, lines, room) {
  const heights = wanted.map((size) => size.lean);
  const costs = wanted.map((size, i) => lines[i] * (size.bare - size.lean));
  let left = heights.reduce((rest, height, i) => rest - lines[i] * height, room);
  if (left < 0 || left >= costs.reduce((sum, cost) => sum + cost, 0)) return null;
  for (const i of [...costs.keys()].sort((a, b) => costs[a] - costs[b])) {
    const given = Math.min(left, costs[i]);
    heights[i] += given / lines[i];
    left -= given;
  }
  return heights;
}

/** Cuts the longest down to one length, so that all have room: what is short says too little already. @param {number[]} lengths @param {number[]} lines @param {number} room */
export function level(lengths, lines, room) {
  const cut = [...lengths];
  let sharing = lines.reduce((sum, k) => sum + k, 0);
  for (const i of lengths.map((_, i) => i).sort((a, b) => lengths[a] - lengths[b])) {
    cut[i] = Math.min(lengths[i], room / sharing);
    room -= lines[i] * cut[i];
    sharing -= lines[i];
  }
  return cut;
}

/**
 * @param {number[]} counts @param {Required<Size>[]} wanted @param {number} w @param {number} h
 * @param {number} scale @param {Lines} broken
 * @returns {Layout | null}
 */
function tryLines(counts, wanted, w, h, scale, broken) {
  const { tall, lines, zoom, gap } = broken;
  const [least, margin] = [{ w: 84 * scale, h: 30 * scale }, 10 * scale];
  const alone = counts.length === 1; // packets fly between the cards of one band, then
  const between = (alone ? 4 * gap : gap) * scale;
  const across = between;
  // Flights side by side are shorter if that keeps texts whole, not for more lines or larger letters.
  let leastFly = (tall || (zoom <= 1 && lines.every((k) => k === 1)) ? 44 : 72) * scale;
  const [long, wide] = [(tall ? h : w) - 2 * margin, (tall ? w : h) - 2 * margin];
  const totalLines = lines.reduce((sum, k) => sum + k, 0);
  const inBands = (totalLines - lines.length) * between;
  const sides = wanted.map((size) => (tall ? { liked: size.h, needed: size.bare } : { liked: size.w, needed: size.whole }));
  if (tall && lines.length > 1) {
    // On a low stage, flights no longer than a packet leave room for what the cards must say.
    const needed = sides.reduce((sum, side, i) => sum + lines[i] * side.needed, 0);
    leastFly = Math.min(leastFly, Math.max(shortFly * scale, (long - inBands - needed) / (lines.length - 1)));
  }
  const gaps = inBands + (lines.length - 1) * leastFly;
  if (long <= gaps) return null;
  const along = (tall && shareLabels(wanted, lines, long - gaps)) || share(sides, lines, long - gaps);
  let [shown, total, used, empty, cut, unlabelled] = [0, 0, 0, 0, 0, 0];
  /** @type {Size[]} */
  const sizes = [];
  for (let i = 0; i < counts.length; i++) {
    const perLine = Math.ceil(counts[i] / lines[i]);
    const free = (wide - (perLine - 1) * across) / perLine;
    const size = tall
      ? { w: Math.min(wanted[i].w, free), h: along[i] }
      : { w: along[i], h: Math.min(wanted[i].h, free) };
    if (counts[i] > 0 && (size.w < least.w || size.h < Math.min(least.h, wanted[i].h))) return null;
    if (size.h < Math.min(wanted[i].h, oneLine * scale * Math.min(1, zoom))) empty += counts[i];
    if (size.w < wanted[i].name) cut += counts[i];
    if (scale >= leastLetters && size.h + 0.5 < wanted[i].bare) unlabelled += counts[i];
    else if (size.h < wanted[i].bare / 2) unlabelled += 0.25 * counts[i];
    shown += counts[i] * (size.w / wanted[i].w) * (size.h / wanted[i].h);
    total += counts[i];
    used += lines[i] * (tall ? size.h : size.w) + (lines[i] - 1) * between;
    sizes.push(size);
  }
  const most = (tall ? 220 : 380) * scale;
  const fly = lines.length > 1 ? Math.min(most, (long - used) / (lines.length - 1)) : 0;
  used += (lines.length - 1) * fly;
  shown /= Math.max(1, total);
  // A longer flight is better seen, and so are larger letters; a card of which nothing but the name is left says little, and so does half a name,
  // or, to a hall that cannot look into a panel, a row without its label. A card that has lost half its rows counts a little everywhere.
  const score = shown + 0.3 * Math.min(1, fly / (0.7 * most)) + 0.4 * (zoom - 1) - 0.02 * (totalLines - lines.length)
    - (empty + 0.2 * cut + 0.3 * unlabelled) / Math.max(1, total) - (gap < 14 ? 0.03 : 0);
  return { broken, sizes, score, shown, between, across, fly, used };
}

/**
 * @param {import("./frames.js").Scene} scene @param {Layout} layout
 * @param {number} w @param {number} h
 * @returns {import("./layout.js").Plan}
 */
function place(scene, { broken, sizes, between, across, fly, used }, w, h) {
  const { tall, lines } = broken;
  const n = scene.nodes;
  const [x, y, cw, ch] = [new Float32Array(n), new Float32Array(n), new Float32Array(n), new Float32Array(n)];
  let at = ((tall ? h : w) - used) / 2;
  broken.bands.forEach((roles, index) => {
    const size = sizes[index];
    const [along, wide] = tall ? [size.h, size.w] : [size.w, size.h];
    const nodes = roles.flatMap((r) => Array.from({ length: scene.roles[r].count }, (_, i) => scene.roles[r].first + i));
    const perLine = Math.ceil(nodes.length / lines[index]);
    const free = (tall ? w : h) - perLine * wide - 20;
    const gap = Math.max(across, Math.min(3 * across, free / Math.max(1, perLine)));
    nodes.forEach((node, i) => {
      if (node >= n) return;
      // Read as a page is: names go on to the right, then down.
      const [line, spot] = tall ? [Math.floor(i / perLine), i % perLine] : [i % lines[index], Math.floor(i / lines[index])];
      const u = at + line * (along + between) + along / 2;
      const v = (tall ? w : h) / 2 + (spot - (perLine - 1) / 2) * (wide + gap);
      [x[node], y[node]] = tall ? [v, u] : [u, v];
      [cw[node], ch[node]] = [size.w, size.h];
    });
    at += lines[index] * along + (lines[index] - 1) * between + fly;
  });
  return {
    x, y, r: 0, spacing: 1000, lx: null, ly: null, captions: [], grid: null,
    cards: { w: cw, h: ch, ways: [], zoom: broken.zoom, stageW: w, stageH: h, lines: broken },
  };
}
