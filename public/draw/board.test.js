import assert from "node:assert/strict";
import test from "node:test";
import { describeBoard } from "./board.js";
import { labelOf } from "./boardlines.js";
import { boardSize, nameOf, planBoard } from "./boardplan.js";
import { Cards } from "./cards.js";
import { DOWN } from "./frames.js";

/** @typedef {import("./boardplan.js").Board} Board */
/** @typedef {import("./boardplan.js").BoardPlan} BoardPlan */

Object.assign(globalThis, { document: { documentElement: { lang: "en" } } });
const widths = { text: (/** @type {string} */ text) => 7 * text.length, cell: [0, 16] };
const kind = { en: "topic", zh: "主题" };

/**
 * Exchanges and queues, with bindings as "0 > 1 *.tea": from exchange 0 to queue 1.
 * @param {number} exchanges @param {number} queues @param {string[]} bindings @param {string} [lit] that begin so @returns {Board}
 */
function boardOf(exchanges, queues, bindings, lit = "none") {
  const lines = bindings.map((binding) => {
    const [from, , to, label = ""] = binding.split(" ");
    return { from: Number(from), to: Number(to) + exchanges, label, lit: binding.startsWith(lit) };
  });
  const boxes = Array.from({ length: exchanges + queues }, (_, i) => ({
    name: i < exchanges ? `exchange${i}` : `queue${i - exchanges}`, kind, column: i < exchanges ? 0 : 1, lit: lines.some((line) => line.lit && (line.from === i || line.to === i)),
  }));
  return { boxes, lines };
}

const small = ["0 > 0 *.tea", "0 > 1 *.coffee", "0 > 2 #", "1 > 3", "1 > 2"];
const large = Array.from({ length: 20 }, (_, i) => `${i % 8} > ${(i * 7) % 12} ${["*.tea", "error", "", "eu.#"][i % 4]}`);
const within = boardOf(3, 4, ["0 > -2 eu.#", "0 > 0 a", "1 > 1 b", "1 > 2 c", "2 > 3", "2 > 3 d"]); // from exchange 0 to exchange 1
const three = { ...boardOf(1, 6, []), lines: [[0, 1], [0, 2], [1, 3], [1, 4], [2, 5], [0, 6], [6, 0]].map(([from, to]) => ({ from, to, label: `to.${to}` })) };
three.boxes = three.boxes.map((box, i) => ({ ...box, column: i > 2 ? 2 : Math.min(1, i) }));
const boards = { small: boardOf(2, 4, small, "0 > 2"), large: boardOf(8, 12, large, "0 >"), within, three };
const sizes = [[580, 280], [580, 150], [340, 200], [340, 60], [250, 400]];

/** Where a line goes, point by point. @param {number[][]} path */
function* along(path) {
  let [x, y] = path[0];
  for (const to of path.slice(1)) {
    const [x1, y1, x2, y2, x3, y3] = to.length === 6 ? to : [x, y, to[0], to[1], to[0], to[1]];
    for (let t = 0; t <= 1; t += 0.02) {
      const u = 1 - t;
      yield [u ** 3 * x + 3 * u * u * t * x1 + 3 * u * t * t * x2 + t ** 3 * x3, u ** 3 * y + 3 * u * u * t * y1 + 3 * u * t * t * y2 + t ** 3 * y3];
    }
    [x, y] = [x3, y3];
  }
}

/** @param {BoardPlan} plan */
const placesOf = (plan) => plan.boxes.map(({ x, y, w, h }) => [x, y, w, h]);

// But where there is little room the label of a lit line lies upon lines that are not lit.
test("no line runs through a box or a label, no two of them meet, and all stay on the card", () => {
  for (const [name, board] of Object.entries(boards)) {
    for (const [w, h] of sizes) {
      const plan = planBoard(board, widths, w, h);
      const what = `${name} in ${w}x${h}`;
      const labels = plan.lines.flatMap(({ line, label }) => (label ? [{ line, x: label.x, y: label.y - 5, w: Math.min(label.w, widths.text(labelOf(line))), h: 10 }] : []));
      const things = [...plan.boxes, ...labels];
      for (const [i, a] of things.entries()) {
        assert.ok(a.x >= 0 && a.y >= -2 && a.x + a.w <= w + 0.01 && a.y + a.h <= h + 2, `${what}: ${i} is at ${a.x}, ${a.y}, ${a.w} x ${a.h}`);
        for (const b of things.slice(i + 1)) {
          assert.ok(a.x + a.w <= b.x || b.x + b.w <= a.x || a.y + a.h <= b.y + 0.01 || b.y + b.h <= a.y + 0.01, `${what}: two things meet`);
        }
      }
      for (const { line, path } of plan.lines) {
        for (const [x, y] of along(path)) {
          const met = things.find((one) => x > one.x + 1 && x < one.x + one.w - 1 && y > one.y + 0.5 && y < one.y + one.h - 0.5 && !("line" in one && (one.line === line || (one.line.lit && !line.lit))));
          if (met) assert.fail(`${what}: the line ${line.from} > ${line.to} meets ${"box" in met ? nameOf(met.box) : labelOf(met.line)}`);
        }
      }
    }
  }
});

test("a message moves nothing, wherever it goes and stays", () => {
  for (const [w, h] of sizes) {
    /** @param {string} lit @param {number} n */
    const plan = (lit, n) => {
      const board = boardOf(8, 12, large, lit);
      for (const box of board.boxes.slice(8)) Object.assign(box, { row: { form: "strip", label: { en: "", zh: "" }, cells: Array(n).fill(["", "", "", 0, 0, 0]), room: 8 } });
      return placesOf(planBoard(board, widths, w, h));
    };
    assert.deepEqual(plan("0 >", 0), plan("7 >", 9), `${w}x${h}`);
  }
});

test("a queue that comes or goes moves only those below it, and its exchange", () => {
  const before = placesOf(planBoard(boardOf(2, 3, small.slice(0, 3)), widths, 580, 280));
  const after = placesOf(planBoard(boardOf(2, 4, small.slice(0, 4)), widths, 580, 280));
  assert.deepEqual(after.slice(2, 5), before.slice(2, 5));
  assert.deepEqual(after[0], before[0]);
});

test("with little room the lit way and the names stay, and what is hidden is counted", () => {
  const plan = planBoard(boardOf(8, 12, ["0 > 11 *.tea", ...large], "0 > 11"), widths, 340, 80);
  assert.deepEqual(plan.boxes.map(({ box }) => nameOf(box)), ["exchange0", "exchange1", "exchange2", "+5", "queue0", "queue1", "queue2", "queue11 +8"]);
  assert.deepEqual(plan.lines.filter(({ label }) => label).map(({ line }) => [line.from, line.to, labelOf(line)]), [[0, 7, "*.tea"]]);
});

test("twenty bindings have their labels in the size that they ask for", () => {
  const { w, h } = boardSize(boards.large, widths);
  assert.ok(w < 640 && h < 330, `${w}x${h}`);
  const plan = planBoard(boards.large, widths, w, h);
  assert.equal(plan.lines.filter(({ label }) => label).length, 15);
});

test("a board in words", () => {
  const board = boardOf(1, 2, ["0 > 0 #", "0 > 1 *.tea"], "0 > 1");
  Object.assign(board.boxes[1], { row: { form: "strip", label: { en: "", zh: "" }, cells: [["#1", "", "", 2, 0, 0]], more: 4 } });
  assert.equal(describeBoard(board), "exchange0 (topic) → queue1 by *.tea (now); exchange0 (topic) → queue0 by #; queue0 (topic): #1 (waiting), +4");
  assert.match(describeBoard(board, [{ look: "hatched", label: { en: "delivered", zh: "" } }]), /#1 \(delivered\)/);
});

test("a card makes room for its board, says it in words, and draws it with whatever room there is", async () => {
  /** @type {string[]} */
  let written = [];
  const c = /** @type {CanvasRenderingContext2D} */ (/** @type {unknown} */ (new Proxy({ font: "", measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }), fillText: (/** @type {string} */ text) => written.push(text) },
    { get: (target, name) => /** @type {any} */ (target)[name] ?? (() => {}), set: () => true })));
  Object.assign(globalThis, { document: { documentElement: { lang: "en" }, createElement: () => ({ getContext: () => c }) } });
  const theme = /** @type {import("./theme.js").Theme} */ (/** @type {unknown} */ ({ scale: 1, font: "x", color: () => "#000000" }));
  const scene = /** @type {import("./frames.js").Scene} */ ({ frame: "scene", nodes: 1, layout: "columns", roles: [{ name: "broker", first: 0, count: 1 }], states: [], kinds: [], edge_from: new Uint32Array(0), edge_to: new Uint32Array(0) });
  for (const board of [...Object.values(boards), { boxes: [], lines: [] }]) {
    for (const [w, h] of [[700, 500], [390, 300], [120, 60]]) {
      const cards = await new Promise((/** @type {(cards: Cards) => void} */ ready) => {
        const one = new Cards(() => ready(one));
        one.take({ frame: "cards", cards: [{ node: 0, rows: [], board }] }, scene, theme);
        if (!one.waiting) ready(one);
      });
      cards.remeasure();
      const plan = cards.arrange(scene, theme, w, h);
      assert.ok(plan?.cards, `${w}x${h}`);
      written = [];
      cards.draw(c, /** @type {any} */ ({ plan, theme, scene, picture: { states: [0] } }), 0);
      if (w === 700) for (const { name } of board.boxes) assert.ok(written.includes(name), `${name} is not there`);
      assert.equal(cards.describe(0).includes("exchange0 (topic) → "), board.boxes.length > 0);
    }
  }

  // A narrow card has no column for the kinds of queues. That of a crashed broker's may tell why it shows no messages.
  const board = boardOf(1, 1, ["0 > 0"]);
  Object.assign(board.boxes[1], { kind: { en: "on disk, not shown", zh: "" }, row: { form: "strip", label: { en: "", zh: "" }, cells: [], room: 8 } });
  const cards = new Cards();
  cards.take({ frame: "cards", cards: [{ node: 0, rows: [], board }] }, scene, theme);
  for (const [w, state, times] of [[390, DOWN, 1], [390, 0, 0], [700, DOWN, 1]]) {
    const plan = cards.arrange(scene, theme, w, 300);
    written = [];
    cards.draw(c, /** @type {any} */ ({ plan, theme, scene, picture: { states: [state] } }), 0);
    assert.equal(written.filter((text) => text.startsWith("on disk")).length, times, `${w} wide, state ${state}: ${written}`);
  }
});
