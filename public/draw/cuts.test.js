import assert from "node:assert/strict";
import test from "node:test";
import { drawCuts } from "./cuts.js";
import { SvgContext } from "./svg.js";

/**
 * An oval of nodes with all pairs between two sides cut, as the engine tells of them, and what is drawn of that.
 * @param {number} n @param {(node: number) => boolean} side @param {number} height
 */
function cutOval(n, side, height) {
  const nodes = Array.from({ length: n }, (_, i) => i);
  const angles = nodes.map((i) => (2 * Math.PI * i) / n);
  const plan = { x: angles.map((a) => 2000 + 1000 * Math.sin(a)), y: angles.map((a) => 2000 - height * Math.cos(a)), r: 5, spacing: 20 };
  const lost = nodes.map((a) => nodes.filter((b) => side(a) !== side(b)));
  const all = lost.flat().length;
  const told = all > 2000 ? lost.map((others) => [others[others.length >> 1]]) : lost;
  const [from, to] = [told.flatMap((others, a) => others.map(() => a)), told.flat()];
  const picture = { cut_from: Uint32Array.from(from), cut_to: Uint32Array.from(to), cuts_hidden: all - from.length };
  const c = new SvgContext();
  drawCuts(/** @type {any} */ (c), /** @type {any} */ ({ plan, picture, theme: { color: () => "pink" } }));
  const drawn = c.parts.join("");
  return {
    plan,
    line: /d="M(\S+) (\S+)L(\S+) ([^"LM]+)"/.exec(drawn)?.slice(1).map(Number),
    tinted: drawn.match(/M[^MA]+A/g)?.length ?? 0,
  };
}

test("a line runs between two halves, on every oval", () => {
  for (const [n, first, height] of [[60, 30, 1000], [60, 30, 1900], [60, 30, 500], [12, 6, 1500], [50, 10, 1500], [100, 50, 600], [201, 100, 600], [200, 30, 1500]]) {
    const { plan, line } = cutOval(n, (node) => node < first, height);
    assert.ok(line, `${n} nodes, ${first} of them apart, ${height} high`);
    const [ax, ay, bx, by] = line;
    const sides = plan.x.map((x, i) => Math.sign((bx - ax) * (plan.y[i] - ay) - (by - ay) * (x - ax)));
    assert.deepEqual(sides, sides.map((_, i) => (i < first ? sides[0] : -sides[0])));
    assert.notEqual(sides[0], 0);
  }
});

test("where the halves are not side by side, no line runs, and the smaller is tinted", () => {
  for (const n of [60, 120]) {
    const { line, tinted } = cutOval(n, (node) => node % 3 === 0, 1000);
    assert.deepEqual([line, tinted], [undefined, n / 3]);
  }
});

test("in a grid the nodes that are apart are tinted, however few of them the cuts name", () => {
  const nodes = Array.from({ length: 5000 }, (_, i) => i);
  const plan = { x: nodes.map((i) => 5 + 10 * (i % 100)), y: nodes.map((i) => 5 + 10 * Math.floor(i / 100)), spacing: 10, grid: { columns: 100 } };
  const picture = { cut_from: Uint32Array.of(0), cut_to: Uint32Array.of(2600), cuts_hidden: 1_919_999, apart_first: 2530, apart_count: 200 };
  /** @type {number[][]} */
  const rows = [];
  const c = Object.assign(new SvgContext(), { rect: (/** @type {number[]} */ ...box) => rows.push(box) });
  drawCuts(/** @type {any} */ (c), /** @type {any} */ ({ plan, picture, theme: { color: () => "pink" } }));
  assert.deepEqual(rows, [[300, 250, 700, 10], [0, 260, 1000, 10], [0, 270, 300, 10]]);
});
