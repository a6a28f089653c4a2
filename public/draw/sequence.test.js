import assert from "node:assert/strict";
import test from "node:test";
import { drawDensities, fold, labelBands, placeAt, placeBands, unfold } from "./sequencedense.js";
import { headAt, laneNames, onLanes } from "./sequenceheads.js";
import { inOrder, lineOf, markAt, nearestPassage, rowsShown } from "./sequencelanes.js";
import { SvgContext } from "./svg.js";

/** @typedef {import("./sequence.js").Sequence} Sequence */

const box = { top: 0, bottom: 100, left: 10, right: 210, step: 100, from: 0, to: 1000 };

/** One packet from node 0 to node 1. @param {number} fate @param {Partial<Sequence>} [more] @returns {Sequence} */
const sequence = (fate, more) => ({
  frame: "sequence", from: 0, until: 1000, now: 1000, span: 1000, total: 1, lit: 0, picked: 0, earlier: 0, lanes: new Uint32Array(0), others: 0, centre: -1,
  id: Float64Array.of(7), sender: Uint32Array.of(0), receiver: Uint32Array.of(1),
  sent: Float64Array.of(500), end: Float64Array.of(fate === 0 || fate === 4 ? 1500 : 900), kind: Uint8Array.of(0), fate: Uint8Array.of(fate), copy: Uint8Array.of(0),
  way: Uint8Array.of(0), routine: Uint8Array.of(0), band: Uint32Array.of(0),
  span_node: new Uint32Array(0), span_from: new Float64Array(0), span_to: new Float64Array(0), span_doing: new Uint8Array(0),
  mark_id: new Float64Array(0), mark_node: new Uint32Array(0), mark_at: new Float64Array(0), mark_kind: new Uint8Array(0), mark_way: new Uint8Array(0),
  band_a: [], band_b: [], band_from: [], band_to: [], band_count: [], band_kind: [],
  past_to: new Float64Array(0), future_from: new Float64Array(0), bins: 0, works: new Uint8Array(0), waits: new Uint8Array(0), sends: new Uint8Array(0), ...more,
});

test("a packet's line: until now, and half its way if it is lost", () => {
  assert.deepEqual(lineOf(sequence(1), 0, box), { x0: 10, y0: 50, x1: 110, y1: 90 });
  assert.deepEqual(lineOf(sequence(2), 0, box), { x0: 10, y0: 50, x1: 60, y1: 90 });
  assert.deepEqual(lineOf(sequence(0), 0, box), { x0: 10, y0: 50, x1: 60, y1: 100 });
  assert.deepEqual(lineOf(sequence(4), 0, box), { x0: 10, y0: 50, x1: 35, y1: 100 });
  // In a window that ends before it arrived, it has come as far as it had then.
  assert.deepEqual(lineOf(sequence(1), 0, { ...box, to: 700, bottom: 70 }), { x0: 10, y0: 50, x1: 60, y1: 70 });
});

test("what is under the pointer", () => {
  const q = sequence(1, { mark_id: Float64Array.of(9), mark_at: Float64Array.of(200), mark_node: Uint32Array.of(1) });
  assert.equal(nearestPassage(q, [0], box, 60, 72, 9), 7);
  assert.equal(nearestPassage(q, [0], box, 60, 20, 9), 0);
  assert.equal(nearestPassage(q, [], box, 60, 72, 9), 0); // folded
  assert.deepEqual([markAt(q, box, 112, 22, 5), markAt(q, box, 60, 22, 5)], [9, 0]);
});

test("where all falls on one instant, the order tells packets apart", () => {
  const both = sequence(1, { id: Float64Array.of(7, 8), sender: Uint32Array.of(0, 1), receiver: Uint32Array.of(1, 0), kind: new Uint8Array(2), fate: Uint8Array.of(1, 1), copy: new Uint8Array(2) });
  const ordered = inOrder({ ...both, sent: Float64Array.of(500, 500), end: Float64Array.of(500, 501) });
  assert.deepEqual([ordered?.sent, ordered?.end], [Float64Array.of(0.25, 1.25), Float64Array.of(0.75, 1.75)]);
  assert.equal(inOrder({ ...both, sent: Float64Array.of(500, 900), end: Float64Array.of(500, 900) }), null);
  assert.equal(inOrder(sequence(1)), null);
  assert.deepEqual([rowsShown(3, 240, 1), rowsShown(30, 240, 1)], [{ from: 0, to: 10 }, { from: 20, to: 30 }]);
});

test("three packets of routine between two nodes make a band, a pause ends it", () => {
  const sent = Float64Array.of(0, 10, 20, 30, 40, 500, 510, 520, 530);
  const q = sequence(1, {
    id: sent.map((_, i) => i + 1), sent, end: sent.map((at) => at + 5), sender: Uint32Array.of(0, 1, 0, 1, 2, 0, 0, 0, 2), receiver: Uint32Array.of(1, 0, 1, 0, 0, 1, 1, 1, 0),
    kind: Uint8Array.of(3, 3, 3, 3, 3, 3, 4, 3, 3), routine: Uint8Array.of(1, 1, 0, 1, 1, 1, 1, 1, 1),
  });
  assert.deepEqual(fold(q), {
    band: Uint32Array.of(1, 1, 0, 1, 0, 2, 2, 2, 0), band_a: [0, 0], band_b: [1, 1], band_from: [0, 500], band_to: [35, 525], band_count: [3, 3], band_kind: [3, -1],
  });
});

test("a band hides its packets until one of them is unfolded", () => {
  const q = sequence(1, { id: Float64Array.of(1, 2, 3, 4), band: Uint32Array.of(0, 1, 1, 2) });
  assert.deepEqual(unfold(q, new Set(), false), { open: new Set(), shown: [0] });
  assert.deepEqual(unfold(q, new Set([3]), false), { open: new Set([0]), shown: [0, 1, 2] });
  assert.deepEqual(unfold(q, new Set(), true).shown, [0, 1, 2, 3]);
  assert.deepEqual(unfold(q, new Set([3]), true), { open: new Set([1]), shown: [0, 3] });
});

test("bands stand between their lanes, and never on each other", () => {
  const q = sequence(1, { band_a: [0, 0, 0], band_b: [1, 1, 1], band_from: [0, 100, 900], band_to: [500, 600, 990] });
  const places = placeBands(q, box, 1);
  assert.deepEqual(places[0], { x: 53, y: 0, w: 14, h: 50 });
  assert.ok(Math.abs(places[1].x - places[0].x) >= 14 && places[1].x > 10 && places[1].x < 110);
  assert.equal(places[2].x, 53);
  assert.deepEqual([placeAt(places, 60, 20), placeAt(places, 60, 70)], [0, -1]);
});

test("counts lie neither on each other nor on another band, however narrow the lanes", () => {
  const band_from = [0, 100, 200, 300, 0, 50, 700], band_to = [500, 600, 900, 950, 800, 900, 720];
  const q = sequence(1, { band_a: [0, 0, 0, 0, 1, 1, 1], band_b: [1, 1, 1, 1, 2, 2, 2], band_from, band_to, band_count: [45, 7, 51, 130, 8, 23, 4], band_kind: band_to.map(() => -1) });
  const theme = /** @type {import("./theme.js").Theme} */ (/** @type {unknown} */ ({ scale: 1, paper: "paper", muted: "muted" }));
  /** @param {number} step */
  const written = (step) => {
    const lanes = { ...box, step, top: 0, bottom: 300 };
    const places = placeBands(q, lanes, 1);
    /** @type {{x: number, y: number, w: number, h: number, text?: string}[]} */
    const labels = [];
    const c = { measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }), fillRect: (/** @type {number[]} */ ...[x, y, w, h]) => labels.push({ x, y, w, h }), fillText: (/** @type {string} */ text) => (labels[labels.length - 1].text = text) };
    labelBands(/** @type {any} */ (c), theme, q, lanes, places, [{ x: 40, y: 100, w: 14, h: 14 }], (count) => `${count} packets`);
    for (const [i, a] of labels.entries()) {
      const within = places.concat({ x: 40, y: 100, w: 14, h: 14 }).filter((p) => a.x < p.x + p.w && p.x < a.x + a.w && a.y < p.y + p.h && p.y < a.y + a.h);
      assert.equal(within.length, 1, `${a.text} lies on ${within.length} bands`);
      for (const b of labels.slice(i + 1)) assert.ok(a.x >= b.x + b.w || b.x >= a.x + a.w || a.y >= b.y + b.h || b.y >= a.y + a.h, `${a.text} lies on ${b.text}`);
    }
    return labels.map(({ text }) => text);
  };
  assert.ok(written(300).includes("45 packets"));
  assert.ok(written(65).length >= 4);
  assert.deepEqual(written(12), []);
});

test("densities are as wide as the share of time", () => {
  const c = new SvgContext();
  const theme = /** @type {import("./theme.js").Theme} */ (/** @type {unknown} */ ({ scale: 1, ink: "ink", muted: "muted", color: () => "works" }));
  drawDensities(/** @type {any} */ (c), theme, sequence(1, { bins: 2, works: Uint8Array.of(0, 255), waits: Uint8Array.of(255, 0), sends: Uint8Array.of(51, 0) }), box);
  const paths = c.parts.map((part) => /d="([^"]*)"/.exec(part)?.[1]);
  assert.deepEqual(paths, [
    "M10 0L10 0L-30 0L-30 100L10 100", // waits, then works: 40 pixels all the time
    "M10 0L10 50L-30 50L-30 100L10 100", // works in the second half
    "M10 0L10 0L18 0L18 50L10 50L10 100L10 100", // sends for a fifth of the first half
  ]);
});

test("of a crowd, nodes without a lane share the last", () => {
  const q = onLanes(sequence(1, { lanes: Uint32Array.of(70, 5), others: 98, sender: Uint32Array.of(5, 33), receiver: Uint32Array.of(70, 70), mark_node: Uint32Array.of(5), span_node: Uint32Array.of(70) }));
  assert.deepEqual([q.sender, q.receiver, q.mark_node, q.span_node].map((column) => [...column]), [[1, 2], [0, 0], [1], [0]]);
  assert.deepEqual([20, 100, 210].map((x) => headAt(q, box, x)), [70, 5, -1]);
  assert.equal(headAt(sequence(1), box, 20), -1);
});

test("every lane of a crowd is named, in two rows if need be", () => {
  const c = /** @type {any} */ ({ measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }) });
  const scene = /** @type {any} */ ({ nodes: 2000, roles: [{ name: "node", first: 0, count: 2000 }] });
  assert.deepEqual(laneNames(c, scene, [1999, 5], 100, "others"), { names: ["node/1999", "node/5", "others"], rows: 1 });
  assert.deepEqual(laneNames(c, scene, [1999, 5], 25, "others"), { names: ["1999", "5", "others"], rows: 2 });
  assert.deepEqual(laneNames(c, scene, [0, 1, 2], 10, "").names, ["0", "", "2"]);
});

test("short names tell roles apart that begin alike", () => {
  const c = /** @type {any} */ ({ measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }) });
  /** @param {string[]} names @param {number} step */
  const lanes = (names, step) => laneNames(c, /** @type {any} */ ({ nodes: names.length, roles: names.map((name, first) => ({ name, first, count: 1 })) }), [...names.keys()], step, "");
  assert.deepEqual(lanes(["producer", "broker", "consumer"], 40), { names: ["p0", "b0", "c0"], rows: 1 });
  assert.deepEqual(lanes(["push", "pull", "worker"], 40), { names: ["pus0", "pul0", "w0"], rows: 1 });
  assert.deepEqual(lanes(["kafka-producer", "kafka-broker", "zeromq-push", "zeromq-pull"], 22), { names: ["kp0", "kb0", "zpus0", "zpul0"], rows: 2 });
});

test("among too many notes, the marks that are drawn can be clicked", () => {
  const ids = Float64Array.from({ length: 200 }, (_, i) => i + 1);
  const q = sequence(1, { lit: 1, mark_id: ids, mark_at: ids.map((id) => 100 * id), mark_node: new Uint32Array(200), mark_kind: new Uint8Array(200), mark_way: new Uint8Array(200) });
  q.mark_kind[1] = 1; // a crash
  q.mark_way[2] = 1; // of the story
  assert.deepEqual([10, 20, 30].map((y) => markAt(q, box, 10, y, 5)), [0, 2, 3]);
});
