// Where the nodes of a tree stand: level by level, or around the root.

import { nodeRadius } from "./sizes.js";

/**
 * A tidy tree (a forest, if need be): every level on one line, leaves evenly
 * spaced, parents above the middle of their children. It grows along the
 * stage's shorter side, so that the leaves have the longer one.
 * @param {import("./frames.js").Scene} scene
 * @param {number} w @param {number} h @param {number} scale
 * @returns {import("./layout.js").Plan}
 */
export function treePlan(scene, w, h, scale) {
  const n = scene.nodes;
  const { children, roots } = spanningForest(scene);
  const level = new Float32Array(n);
  const across = new Float32Array(n);
  let depth = 0;
  let leaves = 0;
  /** @param {number} node @param {number} d */
  const place = (node, d) => {
    level[node] = d;
    depth = Math.max(depth, d);
    const kids = children[node];
    if (kids.length === 0) {
      across[node] = leaves++;
      return;
    }
    for (const kid of kids) place(kid, d + 1);
    across[node] = (across[kids[0]] + across[kids[kids.length - 1]]) / 2;
  };
  for (const root of roots) place(root, 0);

  const sideways = h > w;
  const long = sideways ? h : w;
  const short = sideways ? w : h;
  const padLong = Math.min(40 * scale, long * 0.08);
  const forNames = Math.min(34 * scale, short / 4); // of the root and the leaves
  const padShort = Math.min(56 * scale, Math.max(forNames, short * 0.14));
  const step = (long - 2 * padLong) / Math.max(1, leaves);
  const fall = (short - 2 * padShort) / Math.max(1, depth);
  const [x, y, lx, ly] = [new Float32Array(n), new Float32Array(n), new Float32Array(n), new Float32Array(n)];
  for (let i = 0; i < n; i++) {
    const u = padLong + (across[i] + 0.5) * step;
    const v = padShort + level[i] * fall;
    x[i] = sideways ? v : u;
    y[i] = sideways ? u : v;
    const leaf = children[i].length === 0;
    if (sideways) lx[i] = leaf ? 1 : -1;
    else ly[i] = leaf ? 1 : -1;
  }
  const spacing = Math.min(step, fall);
  return { x, y, r: nodeRadius(n, spacing, scale), spacing, lx, ly, captions: [], grid: null, cards: null };
}

/**
 * A tree around its root, the first node: each branch has a sector of its own, and
 * those that are as many steps away are on one ellipse.
 * @param {import("./frames.js").Scene} scene
 * @param {number} w @param {number} h @param {number} scale
 * @returns {import("./layout.js").Plan}
 */
export function radialPlan(scene, w, h, scale) {
  const n = scene.nodes;
  const { children, roots } = spanningForest(scene, true);
  const level = new Float32Array(n);
  const order = [roots[0]];
  for (const node of order) {
    for (const kid of children[node]) {
      level[kid] = level[node] + 1;
      order.push(kid);
    }
  }
  const depth = Math.max(1, level[order[order.length - 1]]);
  const placed = new Set(order);
  for (let i = 0; i < n; i++) {
    if (placed.has(i)) continue; // no edge leads there
    children[i] = [];
    children[roots[0]].push(i);
    level[i] = depth;
    order.push(i);
  }
  // How much of the circle each needs: the nearer to the middle, the more for one node.
  const share = new Float32Array(n);
  const kidsShare = (/** @type {number} */ node) => children[node].reduce((sum, kid) => sum + share[kid], 0);
  for (const node of [...order].reverse()) share[node] = Math.max(depth / Math.max(1, level[node]), kidsShare(node));
  const all = Math.max(kidsShare(roots[0]), 2 * depth);
  const from = new Float32Array(n);
  const [a, b] = [w / 2 - Math.min(64 * scale, w * 0.09), h / 2 - Math.min(36 * scale, h * 0.1)];
  const [x, y, lx, ly] = [new Float32Array(n), new Float32Array(n), new Float32Array(n), new Float32Array(n)];
  for (const node of order) {
    const angle = (2 * Math.PI * (from[node] + share[node] / 2)) / all;
    [lx[node], ly[node]] = [Math.sin(angle), -Math.cos(angle)];
    x[node] = w / 2 + (a * level[node] * lx[node]) / depth;
    y[node] = h / 2 + (b * level[node] * ly[node]) / depth;
    let at = from[node] + (node === roots[0] ? 0 : (share[node] - kidsShare(node)) / 2);
    for (const kid of children[node]) {
      from[kid] = at;
      at += share[kid];
    }
  }
  stretch(x, w / 2, a);
  stretch(y, h / 2, b);
  const spacing = Math.min(a, b) * Math.min(1 / depth, (2 * Math.PI) / all);
  return { x, y, r: nodeRadius(n, spacing, scale), spacing, lx, ly, captions: [], grid: null, cards: null };
}

/** The outermost ellipse may have few nodes: the others take the room that it leaves. @param {Float32Array} places @param {number} middle @param {number} reach */
function stretch(places, middle, reach) {
  const by = Math.min(1.5, reach / Math.max(1, ...places.map((at) => Math.abs(at - middle))));
  places.forEach((at, i) => (places[i] = middle + (at - middle) * by));
}

/**
 * The tree that the edges describe. Extra edges are ignored and nodes that no
 * edge reaches become roots, so any graph gets a drawing.
 * @param {import("./frames.js").Scene} scene
 * @param {boolean} [bothWays] an edge leads back, too
 */
function spanningForest(scene, bothWays) {
  const n = scene.nodes;
  /** @type {number[][]} */
  const next = Array.from({ length: n }, () => []);
  const entered = new Uint8Array(n);
  for (let i = 0; i < scene.edge_from.length; i++) {
    const [from, to] = [scene.edge_from[i], scene.edge_to[i]];
    if (from >= n || to >= n) continue;
    next[from].push(to);
    if (bothWays) next[to].push(from);
    entered[to] = 1;
  }
  /** @type {number[][]} */
  const children = Array.from({ length: n }, () => []);
  const seen = new Uint8Array(n);
  /** @type {number[]} */
  const roots = [];
  /** @param {number} root */
  const grow = (root) => {
    if (seen[root]) return;
    seen[root] = 1;
    roots.push(root);
    const queue = [root];
    for (const node of queue) {
      for (const to of next[node]) {
        if (seen[to]) continue;
        seen[to] = 1;
        children[node].push(to);
        queue.push(to);
      }
    }
  };
  for (let i = 0; i < n; i++) if (!bothWays && !entered[i] && next[i].length > 0) grow(i);
  for (let i = 0; i < n; i++) grow(i);
  return { children, roots };
}
