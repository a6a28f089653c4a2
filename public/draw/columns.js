// Where nodes without cards stand in a lab of several roles.

import { gridSide } from "./edges.js";
import { nodeRadius } from "./sizes.js";

/**
 * A column for each role, in the lab's order; on a tall stage a row for each.
 * @param {import("./frames.js").Scene} scene
 * @param {number} w @param {number} h @param {number} scale
 * @returns {import("./layout.js").Plan}
 */
export function columnsPlan(scene, w, h, scale) {
  const n = scene.nodes;
  const [x, y, lx, ly] = [new Float32Array(n), new Float32Array(n), new Float32Array(n), new Float32Array(n)];
  const tall = h > w;
  const pad = Math.min(40 * scale, 0.12 * (tall ? w : h));
  const long = (tall ? w : h) - 2 * pad;
  const band = (tall ? h : w) / scene.roles.length;
  /** @type {{text: string, x: number, y: number}[]} */
  const captions = [];
  const name = 20 * scale;
  let spacing = band;
  scene.roles.forEach((role, index) => {
    // A role with many members takes as many lines of its band as leave each of them, with its name below, most room.
    const room = (/** @type {number} */ k) => {
      const [beside, below] = [long / Math.ceil(role.count / k), k > 1 ? (0.7 * band) / k : band];
      return tall ? Math.min(beside, below - name) : Math.min(beside - name, below);
    };
    let lines = 1;
    for (let k = 2; k <= role.count; k++) if (room(k) > room(lines)) lines = k;
    const side = gridSide(scene, role);
    if (side) lines = Math.ceil(role.count / side);
    const perLine = side || Math.ceil(role.count / lines);
    const step = long / perLine;
    const between = (band * 0.7) / lines;
    spacing = Math.min(spacing, room(lines));
    for (let i = 0; i < role.count && role.first + i < n; i++) {
      const u = pad + ((i % perLine) + 0.5) * step;
      const v = (index + 0.5) * band + (Math.floor(i / perLine) - (lines - 1) / 2) * between;
      const node = role.first + i;
      x[node] = tall ? u : v;
      y[node] = tall ? v : u;
      ly[node] = 1; // names below: packets come and go at the sides
    }
    const middle = (index + 0.5) * band;
    captions.push(tall ? { text: role.name, x: w / 2, y: index * band + 16 * scale } : { text: role.name, x: middle, y: 20 * scale });
  });
  const r = nodeRadius(n, spacing, scale);
  // On a low stage the columns reach up to where their names would stand.
  const clear = tall || Math.min(...y) - r >= 26 * scale;
  return { x, y, r, spacing, lx, ly, captions: clear ? captions : [], grid: null, cards: null };
}
