import assert from "node:assert/strict";
import test from "node:test";
import { placeLabels } from "./labels.js";
import { lanesOnScreen, lanesPlan } from "./laneplan.js";

const names = ["red-producer", "red-broker", "red-consumer", "blue-push", "blue-pull"];
const counts = [1, 1, 2, 1, 2];
const scene = /** @type {import("./frames.js").Scene} */ ({
  frame: "scene", nodes: 7, layout: "lanes", states: [], kinds: [], edge_from: new Uint32Array(0), edge_to: new Uint32Array(0),
  roles: names.map((name, i) => ({ name, first: counts.slice(0, i).reduce((sum, count) => sum + count, 0), count: counts[i] })),
});
const wanted = names.map((_, i) => ({ w: 150, h: 60 + 5 * i }));
const four = ["a", "b", "c", "d"].flatMap((lane, l) => ["producer", "broker", "consumer"].map((role, i) => ({ name: `${lane}-${role}`, first: 4 * l + i, count: i === 2 ? 2 : 1 })));

test("each system has a lane of its own, from its producer to its consumers", () => {
  for (const [w, h] of [[700, 620], [370, 400]]) {
    const { x, y, cards, captions } = lanesPlan(scene, wanted, w, h, 1);
    assert.ok(cards);
    assert.deepEqual(captions.map(({ text }) => text), ["red", "blue"]);
    assert.ok(x[0] < x[1] && x[1] < x[2] && x[2] === x[3], "the red lane");
    assert.ok(x[4] === x[0] && x[5] === x[2] && x[6] === x[2], "the blue lane has no broker, and leaves its place free");
    assert.ok(Math.max(...y.subarray(0, 4)) + cards.h[2] / 2 < captions[1].y, "red is above blue");
    for (let i = 0; i < scene.nodes; i++) {
      assert.ok(x[i] - cards.w[i] / 2 >= 0 && x[i] + cards.w[i] / 2 <= w + 0.01 && y[i] + cards.h[i] / 2 <= h + 0.01, `card ${i} on a stage of ${w} by ${h}`);
    }
  }
});

test("on a low stage the nodes are dots, and keep to their lanes", () => {
  const { cards, y, r } = lanesPlan(scene, wanted, 370, 140, 1);
  assert.equal(cards, null);
  assert.ok(y[2] + r <= y[3] - r && y[3] < y[4]);
});

test("at a projector four lanes stand two abreast, and their letters stay large", () => {
  /** @param {number} w @param {number} h @param {number} scale */
  const plan = (w, h, scale) => lanesOnScreen({ ...scene, nodes: 16, roles: four }, four.map(({ count }) => ({ w: 150 * scale, whole: 110 * scale, h: (count === 2 ? 55 : 100) * scale, bare: 50 * scale })), w, h, scale);
  const { x, y, cards, captions } = plan(1280, 416, 1.5);
  assert.ok(cards);
  assert.equal(cards.zoom, 1);
  assert.ok(cards.h[2] >= 75, "a consumer has a line below its name");
  assert.ok(y[0] === y[4] && x[2] + cards.w[2] / 2 < captions[1].x && x[8] === x[0] && y[8] > y[0], "a and b above c and d");
  assert.ok(x[6] + cards.w[6] / 2 <= 1280);
  const desk = plan(1100, 700, 1);
  assert.equal(desk.x[4], desk.x[0], "where there is room, one below the other");
});

test("above a phone's open panel, names and dots keep apart and on the stage", () => {
  for (const h of [40, 56, 78, 130]) {
    const { x, y, r, captions } = lanesOnScreen({ ...scene, nodes: 16, roles: four }, four.map(() => ({ w: 150, whole: 110, h: 60 })), 375, h, 1);
    const boxes = [
      ...captions.map((name) => [name.x, name.y - 6.5, name.x + 64, name.y + 6.5]), // as wide as "rabbitmq"
      ...[...x].map((_, i) => [x[i] - r, y[i] - r, x[i] + r, y[i] + r]),
    ];
    for (const [i, a] of boxes.entries()) {
      assert.ok(a[0] >= 0 && a[1] >= 0 && a[2] <= 375 && a[3] <= h, `${a} is not on a stage ${h} high`);
      for (const b of boxes.slice(0, i)) assert.ok(a[2] <= b[0] || b[2] <= a[0] || a[3] <= b[1] || b[3] <= a[1], `${a} is on ${b}, on a stage ${h} high`);
    }
  }
});

test("above a phone's open panel, lanes stand two abreast where that keeps the dots large", () => {
  for (const h of [124, 160, 200]) {
    assert.equal(lanesOnScreen({ ...scene, nodes: 16, roles: four }, four.map(() => ({ w: 150, whole: 110, h: 60 })), 375, h, 1).r, 8, `on a stage ${h} high`);
  }
});

test("on a small phone the dots have the names that their cards would have", () => {
  const lanes = { ...scene, nodes: 16, roles: four };
  const plan = lanesOnScreen(lanes, four.map(() => ({ w: 150, whole: 110, h: 60 })), 375, 350, 1);
  assert.equal(plan.cards, null);
  const names = placeLabels(/** @type {any} */ ({ measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }) }), lanes, plan, 13, 375);
  assert.deepEqual(names.slice(4, 8).map(({ text }) => text), ["producer/0", "broker/0", "consumer/0", "consumer/1"]);
});

test("a lane's name stands just above its first node", () => {
  const lanes = { ...scene, nodes: 16, roles: four };
  for (const h of [350, 700]) {
    const { y, r, cards, captions } = lanesOnScreen(lanes, four.map(() => ({ w: 150, whole: 90, h: 60 })), 375, h, 1);
    captions.forEach((name, l) => {
      const gap = y[4 * l] - (cards ? cards.h[4 * l] / 2 : r) - name.y;
      assert.ok(gap >= 7 && gap <= 13, `${name.text} is ${gap} above it, on a stage ${h} high`);
    });
  }
});

test("below a laptop's chart the dots have names, all on the stage", () => {
  const lanes = { ...scene, nodes: 16, roles: four };
  for (const h of [250, 280, 310]) {
    const plan = lanesOnScreen(lanes, four.map(() => ({ w: 150, whole: 110, h: 60 })), 604, h, 1);
    const names = placeLabels(/** @type {any} */ ({ measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }) }), lanes, plan, 13, 604);
    assert.deepEqual(names.slice(12).map(({ text }) => text), ["producer/0", "broker/0", "consumer/0", "consumer/1"], `on a stage ${h} high`);
    assert.ok(names.every(({ y }) => y + 6.5 <= h));
  }
});
