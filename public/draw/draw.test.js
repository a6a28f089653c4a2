import assert from "node:assert/strict";
import test from "node:test";
import { eventful, flow, niceStep, yTicks } from "./chart.js";
import { Deaths, nearestFlight, placeOf, progress } from "./flights.js";
import { neighbourInDirection, nodeAt } from "./hands.js";
import { placeLabels } from "./labels.js";
import { arrange } from "./layout.js";
import { drawPackets, packetSide } from "./packets.js";
import { wayOf, wayX, wayY } from "./ways.js";

/** @typedef {import("./frames.js").Picture} Picture */

/** @param {number} nodes @param {string} [layout] @returns {import("./frames.js").Scene} */
function scene(nodes, layout = "ring") {
  const edges = ["tree", "radial"].includes(layout) ? nodes - 1 : 0;
  return {
    frame: "scene", nodes, layout, states: [], kinds: [],
    roles: layout === "columns" ? [{ name: "a", first: 0, count: 3 }, { name: "b", first: 3, count: nodes - 3 }] : [{ name: "a", first: 0, count: nodes }],
    edge_from: Uint32Array.from({ length: edges }, (_, i) => i >> 1),
    edge_to: Uint32Array.from({ length: edges }, (_, i) => i + 1),
  };
}

/** @param {number} now @param {Partial<Picture>} [columns] @returns {Picture} */
function picture(now, columns) {
  return {
    frame: "picture", now, states: new Uint8Array(8), hidden: 0, cuts_hidden: 0,
    id: Float64Array.of(1, 2), from: Uint32Array.of(0, 4), to: Uint32Array.of(4, 0),
    sent: Float64Array.of(1000, 1000), due: Float64Array.of(2000, 2000), kind: Uint8Array.of(0, 0), lost: Uint8Array.of(0, 0), copy: Uint8Array.of(0, 0),
    cut_from: new Uint32Array(0), cut_to: new Uint32Array(0),
    edge_from: new Uint32Array(0), edge_to: new Uint32Array(0), edge_strong: new Uint8Array(0), ...columns,
  };
}

const sizes = /** @type {[number, number][]} */ ([[1280, 720], [390, 420], [700, 200], [300, 120], [40, 40]]);

test("nodes stand on the stage and apart from each other, at every size", () => {
  for (const layout of ["ring", "tree", "radial", "columns"]) {
    for (const n of [5, 8, 40, 61, 200, 401, 1000, 1501, 10_000, 100_000, 1_000_000]) {
      for (const [w, h] of sizes) {
        const plan = arrange(scene(n, layout), w, h, 1, 1);
        const places = new Set();
        for (let i = 0; i < n; i++) {
          const r = layout === "ring" && w > 40 && !plan.grid ? plan.r : 0; // all of it
          const inside = plan.x[i] >= r && plan.x[i] <= w - r && plan.y[i] >= r && plan.y[i] <= h - r;
          if (!inside) assert.fail(`${layout} ${n} ${w}x${h}: node ${i}`);
          if (w >= 390 && n <= 10_000) places.add(`${plan.x[i].toFixed(1)},${plan.y[i].toFixed(1)}`);
        }
        if (w >= 390 && n <= 10_000) assert.equal(places.size, n, `${layout} ${n} ${w}x${h}`);
      }
    }
  }
});

test("on a low stage a tree leaves room for the names above its root and below its leaves", () => {
  const c = /** @type {any} */ ({ measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }) });
  const [tree, size] = [scene(31, "tree"), 13];
  for (const h of [140, 167, 220]) {
    const labels = placeLabels(c, tree, arrange(tree, 520, h, 1, 1), size, 520);
    assert.ok(labels.length > 0);
    assert.deepEqual(labels.filter(({ y }) => y < size / 2 || y > h - size / 2).map(({ text }) => text), [], `${h} pixels high`);
  }
});

test("a radial tree has its root in the middle, and no branch crosses another", () => {
  const n = 120;
  const from = Uint32Array.from({ length: n - 1 }, (_, i) => (i * 7919) % (i + 1)); // any earlier node
  const { x, y } = arrange({ ...scene(n, "radial"), edge_from: from }, 800, 600, 1, 1);
  assert.deepEqual([x[0], y[0]], [400, 300]);
  /** On which side of the line from a to b is c? @param {number} a @param {number} b @param {number} c */
  const side = (a, b, c) => Math.sign((x[b] - x[a]) * (y[c] - y[a]) - (y[b] - y[a]) * (x[c] - x[a]));
  from.forEach((a, i) => {
    from.subarray(0, i).forEach((c, k) => {
      const [b, d] = [i + 1, k + 1];
      if (new Set([a, b, c, d]).size < 4) return;
      assert.ok(side(a, b, c) === side(a, b, d) || side(c, d, a) === side(c, d, b), `${a}-${b} and ${c}-${d}`);
    });
  });
});

test("nodes shrink and packets shrink as they grow many, without a jump", () => {
  for (let n = 4; n < 1400; n++) {
    const [a, b] = [arrange(scene(n), 1280, 720, 1, 1), arrange(scene(n + 1), 1280, 720, 1, 1)];
    assert.ok(Math.abs(a.r - b.r) < 2, `radius at ${n}: ${a.r} to ${b.r}`);
    assert.ok(packetSide(n, n, 1) >= packetSide(n + 1, n + 1, 1));
  }
});

test("a packet is where virtual time says", () => {
  assert.equal(progress(picture(1000), 0), 0);
  assert.equal(progress(picture(1250), 0), 0.25);
  assert.equal(progress(picture(2000), 0), 1);
  assert.equal(progress(picture(2000, { lost: Uint8Array.of(1, 0) }), 0), 0.5);
  assert.equal(progress(picture(5, { due: Float64Array.of(1000, 1000) }), 0), 1);
  // On its way it is exactly as far along the straight line, whatever the bend.
  const plan = { ...arrange(scene(2), 800, 600, 1, 1), x: Float32Array.of(0, 100), y: Float32Array.of(20, 20) };
  assert.ok(Math.abs(wayX(wayOf(plan, 0, 1), 0.3) - 30) < 1e-9);
  assert.deepEqual([wayX(wayOf(plan, 0, 1), 0), wayY(wayOf(plan, 0, 1), 0)], [0, 20]);
  assert.deepEqual([wayX(wayOf(plan, 0, 1), 1), wayY(wayOf(plan, 0, 1), 1)], [100, 20]);
});

test("of two packets at one place, the upper covers the other's letter", () => {
  const label = { en: "", zh: "" };
  const world = { ...scene(8), kinds: [{ id: "m", label, mark: "M", color: "orange" }, { id: "t", label, mark: "T", color: "grey" }] };
  /** @type {string[]} */
  const painted = [];
  const c = new Proxy({ fillRect: () => painted.push("□"), fillText: (/** @type {string} */ text) => painted.push(text) },
    { get: (target, name) => /** @type {any} */ (target)[name] ?? (() => {}), set: () => true });
  const together = picture(1500, { from: Uint32Array.of(0, 0), to: Uint32Array.of(4, 4), kind: Uint8Array.of(0, 1) });
  const view = { picture: together, scene: world, plan: arrange(world, 800, 600, 1, 1), theme: { scale: 1, color: () => "#000000" }, deaths: new Deaths() };
  drawPackets(/** @type {any} */ (c), /** @type {any} */ (view));
  assert.equal(painted.join(""), "□□T□□M");
});

test("opposite packets do not meet", () => {
  const plan = { ...arrange(scene(2), 800, 600, 1, 1), x: Float32Array.of(0, 100), y: Float32Array.of(0, 0) };
  const there = wayY(wayOf(plan, 0, 1), 0.5);
  assert.ok(Math.abs(there - wayY(wayOf(plan, 1, 0), 0.5)) > 10);
});

test("a packet does not cover the nodes between which it flies", () => {
  const plan = arrange(scene(8), 800, 600, 1, 1);
  for (const [now, node] of [[1000, 0], [2000, 1]]) {
    const p = picture(now);
    const at = placeOf(p, plan, 0);
    const end = node === 0 ? p.from[0] : p.to[0];
    assert.ok(Math.hypot(at.x - plan.x[end], at.y - plan.y[end]) > 1.8 * plan.r);
  }
});

test("the nearest packet within reach is found", () => {
  const plan = arrange(scene(8), 800, 600, 1, 1);
  const p = picture(1500);
  const { x, y } = { ...placeOf(p, plan, 0) };
  assert.equal(nearestFlight(p, plan, x + 3, y, 9), 0);
  assert.equal(nearestFlight(p, plan, x + 300, y, 9), -1);
});

test("a death is noted when its time passes, and fades with virtual time, not with ours", () => {
  const deaths = new Deaths();
  const lost = Uint8Array.of(1, 0);
  const none = { id: new Float64Array(0), from: new Uint32Array(0), to: new Uint32Array(0), sent: new Float64Array(0), due: new Float64Array(0), kind: new Uint8Array(0), lost: new Uint8Array(0), copy: new Uint8Array(0) };
  deaths.update(null, picture(1900, { lost }));
  assert.equal(deaths.list.length, 0);
  deaths.update(picture(1900, { lost }), picture(2100, none));
  assert.equal(deaths.list.length, 1);
  deaths.update(picture(2100, none), picture(2900, none));
  assert.equal(deaths.list.length, 1);
  deaths.update(picture(2900, none), picture(3001, none));
  assert.equal(deaths.list.length, 0);
  deaths.update(picture(1900, { lost }), picture(2100, none));
  deaths.update(picture(2100, none), picture(1500, none)); // scrubbed back
  assert.equal(deaths.list.length, 0);
});

test("on a low stage the members of a role keep apart, and their names", () => {
  const roles = [{ name: "producer", first: 0, count: 1 }, { name: "broker", first: 1, count: 7 }, { name: "consumer", first: 8, count: 1 }];
  for (const [w, h] of [[390, 135], [390, 190], [300, 300]]) {
    const plan = arrange({ ...scene(9, "columns"), roles }, w, h, 1, 1);
    const c = /** @type {any} */ ({ measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }) });
    const names = placeLabels(c, { ...scene(9, "columns"), roles }, plan, 12, w);
    assert.equal(names.length, 9, `names on ${w} x ${h}`);
    for (const name of names) {
      for (let i = 0; i < 9; i++) {
        const apart = Math.max(Math.abs(plan.x[i] - name.x) - name.w / 2, Math.abs(plan.y[i] - name.y) - 6) - plan.r;
        assert.ok(apart >= 0, `${name.text} and node ${i} on ${w} x ${h}: ${apart}`);
      }
    }
  }
});

test("on a low stage no role's name lies on a node", () => {
  const roles = [{ name: "producer", first: 0, count: 2 }, { name: "broker", first: 2, count: 3 }, { name: "consumer", first: 5, count: 1 }];
  for (const h of [50, 60, 80, 135]) {
    const { x, y, r, captions } = arrange({ ...scene(6, "columns"), roles }, 375, h, 1, 1);
    for (const name of captions) assert.ok(x.every((_, i) => Math.abs(x[i] - name.x) > 60 || y[i] - r >= name.y + 6), `${name.text} on a stage ${h} high`);
    if (h === 135) assert.equal(captions.length, 3);
  }
});

test("every node can be reached with the arrow keys", () => {
  for (const [n, layout] of /** @type {[number, string][]} */ ([[8, "ring"], [40, "ring"], [200, "ring"], [31, "tree"], [12, "columns"], [2000, "ring"]])) {
    const plan = arrange(scene(n, layout), 1280, 720, 1, 1);
    const seen = new Set([0]);
    const queue = [0];
    for (const node of queue) {
      for (const [dx, dy] of [[1, 0], [-1, 0], [0, 1], [0, -1]]) {
        const next = neighbourInDirection(plan, node, dx, dy);
        if (next < 0 || seen.has(next)) continue;
        seen.add(next);
        queue.push(next);
      }
    }
    assert.equal(seen.size, n, `${layout} of ${n}`);
  }
});

test("pointing at a node finds it, in a ring and in a grid", () => {
  for (const n of [8, 200, 2000, 1_000_000]) {
    for (const dpr of [1, 2]) {
      const plan = arrange(scene(n), 1280, 720, dpr, 1);
      for (const i of [0, 1, n >> 1, n - 1]) assert.equal(nodeAt(plan, dpr, plan.x[i], plan.y[i], 4), i, `${i} of ${n}`);
    }
  }
});

test("a chart's names flow into lines, axes step by 1, 2, 5", () => {
  assert.deepEqual(flow([40, 30, 50, 200, 10], 10, 100), [{ x: 10, row: 0 }, { x: 50, row: 0 }, { x: 10, row: 1 }, { x: 10, row: 2 }, { x: 10, row: 3 }]);
  assert.deepEqual([0.3, 1, 1.2, 4, 7, 0].map(niceStep), [0.5, 1, 2, 5, 10, 1]);
});

test("a chart shows what was measured and leaves out the flat end of what is expected", () => {
  const x = Float64Array.from({ length: 100 }, (_, i) => i);
  /** @param {boolean} theory @param {(i: number) => number} y */
  const curve = (theory, y) => ({ id: "", label: { en: "", zh: "" }, color: "grey", theory, y: Float64Array.from(x, y) });
  /** @param {import("./frames.js").Curve[]} curves */
  const shown = (curves) => eventful({ frame: "series", x_unit: "us", x_micros: 1, x, curves, y_max: 10 });
  assert.equal(shown([curve(true, (i) => Math.min(10, i)), curve(false, (i) => (i < 5 ? i : NaN))]), 12);
  assert.equal(shown([curve(true, (i) => Math.min(10, i)), curve(false, (i) => (i < 50 ? 1 : NaN))]), 56);
  assert.equal(shown([curve(false, () => 1)]), 100);
  assert.equal(shown([]), 2);
  // Early in a run each point is a twentieth later than the last. The margin is still a tenth of the time.
  x.set(x.map((i) => 1.05 ** i));
  assert.equal(shown([curve(false, (t) => (t <= x[49] ? 1 : NaN))]), 52);
});

test("in a tree around its root on a phone, no name lies on a node", () => {
  const s = { ...scene(40, "radial"), edge_from: Uint32Array.from({ length: 39 }, (_, i) => (i < 5 ? 0 : Math.floor((i - 5) / 2.3) + 1)) };
  const plan = arrange(s, 390, 520, 1, 1);
  const names = placeLabels(/** @type {any} */ ({ measureText: (/** @type {string} */ text) => ({ width: 8 * text.length }) }), s, plan, 13, 390);
  assert.equal(names.length, 40);
  for (const { text, x, y, w, align } of names) {
    const middle = x + (align === "left" ? w / 2 : align === "right" ? -w / 2 : 0);
    plan.x.forEach((_, i) => assert.ok(Math.max(Math.abs(plan.x[i] - middle) - w / 2, Math.abs(plan.y[i] - y) - 6) >= plan.r, `${text} lies on node ${i}`));
  }
});

test("curves count, so the ticks beside them are whole numbers", () => {
  assert.deepEqual([1, 5, 30].map(yTicks), [[0, 1], [0, 2, 5], [0, 15, 30]]);
});

test("a ring on a narrow stage leaves room for the numbers at its sides", () => {
  const c = /** @type {any} */ ({ measureText: (/** @type {string} */ text) => ({ width: 8.3 * text.length }) });
  for (const w of [280, 320, 344, 360, 390]) {
    for (const h of [400, 600]) {
      for (const n of [4, 8, 12, 14, 24]) {
        const ring = scene(n);
        assert.equal(placeLabels(c, ring, arrange(ring, w, h, 1, 1), 13, w).length, n, `${n} nodes on ${w} x ${h}`);
      }
    }
  }
});
