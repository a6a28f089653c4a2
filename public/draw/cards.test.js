import assert from "node:assert/strict";
import test from "node:test";
import { cardsPlan } from "./cardplan.js";
import { Cards } from "./cards.js";
import { messageOf } from "./cells.js";
import { placeOf } from "./flights.js";
import { neighbourInDirection, nodeAt } from "./hands.js";
import { timeText } from "./sequencelanes.js";
import { drawRow, heightOfRow, shareHeight } from "./rows.js";
import { describeRow } from "./rowwords.js";
import { fit, useFont } from "./texts.js";
import { wayLength, wayOf, wayX, wayY } from "./ways.js";

/** @param {number[]} counts of the roles' members @returns {import("./frames.js").Scene} */
function scene(counts) {
  let first = 0;
  const roles = counts.map((count, i) => {
    first += count;
    return { name: "abcd"[i], first: first - count, count };
  });
  return { frame: "scene", nodes: first, layout: "columns", roles, states: [], kinds: [], edge_from: new Uint32Array(0), edge_to: new Uint32Array(0) };
}

const sizes = /** @type {[number, number][]} */ ([[716, 620], [390, 460], [1100, 700], [390, 250]]);
const worlds = [[1, 1], [2, 1], [3, 3], [4, 1, 5], [8, 3], [12, 2], [5], [1, 1, 1, 1]];

test("cards stand on the stage, apart from each other, alike within a role", () => {
  for (const counts of worlds) {
    for (const [w, h] of sizes) {
      const s = scene(counts);
      const plan = cardsPlan(s, counts.map((_, i) => ({ w: 150 + 10 * i, h: 180 - 40 * i })), w, h, 1, null);
      if (!plan?.cards) continue;
      const { w: cw, h: ch } = plan.cards;
      for (let i = 0; i < s.nodes; i++) {
        assert.ok(plan.x[i] - cw[i] / 2 >= 0 && plan.x[i] + cw[i] / 2 <= w + 0.01, `${counts} ${w}x${h}: card ${i} across`);
        assert.ok(plan.y[i] - ch[i] / 2 >= 0 && plan.y[i] + ch[i] / 2 <= h + 0.01, `${counts} ${w}x${h}: card ${i} down`);
        for (let j = 0; j < i; j++) {
          const apart = Math.max(Math.abs(plan.x[i] - plan.x[j]) - (cw[i] + cw[j]) / 2, Math.abs(plan.y[i] - plan.y[j]) - (ch[i] + ch[j]) / 2);
          assert.ok(apart > 3, `${counts} ${w}x${h}: cards ${j} and ${i} are ${apart} apart`);
        }
        assert.equal(nodeAt(plan, 1, plan.x[i] + cw[i] / 2 - 1, plan.y[i], 9), i);
      }
    }
  }
});

test("a few cards fit a desktop and a phone; fifty do not, and are nodes again", () => {
  const wanted = [{ w: 150, h: 220 }, { w: 150, h: 260 }];
  for (const [w, h] of sizes.slice(0, 3)) assert.ok(cardsPlan(scene([3, 1]), wanted, w, h, 1, null));
  assert.equal(cardsPlan(scene([40, 10]), wanted, 390, 460, 1, null), null);
});

test("at a projector letters give way a little before a card's rows lose their labels", () => {
  /** @param {number} h */
  const cards = (h) => cardsPlan(scene([1, 3, 1]), Array(3).fill({ w: 240, h: 138, whole: 240, bare: 138 }), 1280, h, 1.5, null)?.cards;
  const low = cards(416);
  assert.ok(low && low.zoom < 1 && low.h[1] / low.zoom >= 137.9);
  assert.ok((cards(700)?.zoom ?? 0) >= 1);
});

test("on a phone the roles are rows, on a desktop columns", () => {
  const wanted = [{ w: 120, h: 150 }, { w: 120, h: 150 }];
  const [wide, tall] = [cardsPlan(scene([3, 1]), wanted, 716, 620, 1, null), cardsPlan(scene([3, 1]), wanted, 390, 480, 1, null)];
  assert.ok(wide && wide.x[0] < wide.x[3] - 200);
  assert.ok(tall && tall.y[0] < tall.y[3] - 150);
});

test("a card is rather lower than too narrow for its name", () => {
  const wanted = [{ w: 136, h: 130, name: 105, whole: 112, bare: 110 }, { w: 168, h: 200, name: 95, whole: 150, bare: 160 }, { w: 128, h: 150, name: 103, whole: 112, bare: 130 }];
  const { w = [] } = cardsPlan(scene([1, 3, 1]), wanted, 390, 480, 1, null)?.cards ?? {};
  assert.ok(Math.min(...w) >= 95, `${w}`);
});

test("in a fork the last two roles stand side by side, and none behind the other", () => {
  const s = { ...scene([1, 1, 2, 2]), layout: "fork" };
  const plan = cardsPlan(s, [{ w: 168, h: 95 }, { w: 168, h: 137 }, { w: 168, h: 117 }, { w: 168, h: 117 }], 760, 610, 1, null);
  assert.ok(plan);
  const along = plan.x[0] === plan.x[1] ? plan.y : plan.x;
  assert.ok(along[1] < along[2]);
  assert.equal(new Set(along.subarray(2)).size, 1);
});

test("in a fork the last two roles share no row", () => {
  const wanted = [{ w: 255, h: 240, whole: 170, bare: 160 }, { w: 255, h: 205, whole: 220, bare: 160 }, ...Array(2).fill({ w: 255, h: 140, whole: 200, bare: 101 })];
  const plan = cardsPlan({ ...scene([1, 1, 4, 4]), layout: "fork" }, wanted, 1280, 416, 1.5, null);
  assert.ok(plan && plan.y[5] < plan.y[6]);
});

test("on a short stage the tallest cards are cut first", () => {
  const wanted = [{ w: 150, h: 130, bare: 100 }, { w: 110, h: 260, bare: 200 }, { w: 130, h: 150, bare: 100 }];
  /** @param {number} h */
  const heightsOn = (h) => cardsPlan(scene([1, 3, 1]), wanted, 390, h, 1, null)?.cards?.h ?? [];
  assert.deepEqual([...heightsOn(480)], [100, 200, 200, 200, 100], "the flights are cut before the cards");
  const heights = heightsOn(440);
  assert.deepEqual([heights[0], heights[4]], [100, 100]);
  assert.ok(heights[1] < 200 && heights[1] > 150, `${heights[1]}`);
});

test("a packet that leaves or arrives covers no card", () => {
  for (const [w, h] of sizes.slice(0, 3)) {
    const plan = cardsPlan(scene([1, 1]), [{ w: 120, h: 150 }, { w: 120, h: 150 }], w, h, 1, null);
    if (!plan?.cards) throw new Error("no cards");
    for (const now of [0, 10]) {
      const picture = /** @type {any} */ ({ now, from: [0], to: [1], sent: [0], due: [10], lost: [0] });
      const { x, y } = placeOf(picture, plan, 0);
      for (const i of [0, 1]) {
        const off = Math.max(Math.abs(x - plan.x[i]) - plan.cards.w[i] / 2, Math.abs(y - plan.y[i]) - plan.cards.h[i] / 2);
        assert.ok(off >= 9, `${w}x${h}: at ${now} it is ${off} pixels from card ${i}`);
      }
    }
  }
});

test("an arrangement stays while it is nearly as good", () => {
  const s = scene([4, 1]);
  const first = cardsPlan(s, [{ w: 150, h: 130 }, { w: 150, h: 150 }], 716, 620, 1, null);
  const grown = cardsPlan(s, [{ w: 158, h: 136 }, { w: 150, h: 150 }], 716, 620, 1, first?.cards?.lines ?? null);
  assert.deepEqual(grown?.cards?.lines, first?.cards?.lines);
});

test("cards have their places after every frame, whatever was forgotten before it", () => {
  const context = { font: "", measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }) };
  Object.assign(globalThis, { document: { documentElement: { lang: "en" }, createElement: () => ({ getContext: () => context }) } });
  const theme = /** @type {import("./theme.js").Theme} */ ({ scale: 1, font: "x" });
  const s = scene([3, 1]);
  /** @param {number[]} nodes @returns {import("./cards.js").CardsFrame} */
  const frame = (...nodes) => ({ frame: "cards", cards: nodes.map((node) => ({ node, rows: [{ label: { en: "", zh: "" }, form: "stations", cells: [["x", "", "", 0, 0, 0]] }] })) });
  const cards = new Cards();
  assert.equal(cards.take(frame(0, 1, 2, 3), s, theme), true);
  const before = cards.arrange(s, theme, 716, 620);
  assert.ok(before?.cards);
  cards.remeasure(); // the language, say, before the next drawing
  cards.take(frame(3, 9), s, theme);
  assert.deepEqual(cards.arrange(s, theme, 716, 620), before);
});

test("ways run from edge to edge and differ by direction", () => {
  for (const counts of worlds) {
    const s = scene(counts);
    const plan = cardsPlan(s, counts.map(() => ({ w: 100, h: 90 })), 900, 700, 1, null);
    assert.ok(plan?.cards, `${counts}`);
    for (let a = 0; a < s.nodes; a++) {
      for (let b = 0; b < s.nodes; b++) {
        if (a === b) continue;
        const [way, back] = [wayOf(plan, a, b), wayOf(plan, b, a)];
        for (const [x, y, node] of [[way.x0, way.y0, a], [way.x1, way.y1, b]]) {
          const [dx, dy] = [Math.abs(x - plan.x[node]) - plan.cards.w[node] / 2, Math.abs(y - plan.y[node]) - plan.cards.h[node] / 2];
          assert.ok(Math.abs(Math.max(dx, dy)) < 0.01, `${counts}: the way ${a} to ${b} ends ${dx}, ${dy} off card ${node}`);
        }
        assert.ok(wayLength(way) > 5);
        const apart = Math.hypot(wayX(way, 0.4) - wayX(back, 0.6), wayY(way, 0.4) - wayY(back, 0.6));
        assert.ok(apart > 2, `${counts}: ${a} and ${b} would meet`);
      }
    }
  }
});

test("no way passes over a third card, and a packet keeps its speed on it", () => {
  let [ways, around] = [0, 0];
  for (const counts of [...worlds, [6, 2, 4], [3, 1, 4], [16, 8]]) {
    for (const [w, h] of [...sizes, /** @type {[number, number]} */ ([700, 560])]) {
      const s = scene(counts);
      const plan = cardsPlan(s, counts.map((_, i) => ({ w: 150 + 10 * i, h: 180 - 40 * i })), w, h, 1, null);
      if (!plan?.cards) continue;
      for (let a = 0; a < s.nodes; a++) {
        for (let b = 0; b < s.nodes; b++) {
          if (a === b) continue;
          const way = wayOf(plan, a, b);
          ways++;
          if (way.xs) around++;
          for (let t = 0; t <= 1; t += 0.01) {
            const [x, y] = [wayX(way, t), wayY(way, t)];
            if (x < 0 || y < 0 || x > w || y > h) assert.fail(`${counts} ${w}x${h}: ${a} to ${b} leaves the stage`);
            for (let i = 0; i < s.nodes; i++) {
              const inside = Math.min(plan.cards.w[i] / 2 - Math.abs(x - plan.x[i]), plan.cards.h[i] / 2 - Math.abs(y - plan.y[i]));
              if (inside >= 2) assert.fail(`${counts} ${w}x${h}: ${a} to ${b} is over ${i}, ${inside} pixels`);
            }
          }
          const step = wayLength(way) / 96;
          for (let i = 1; way.xs && i <= 96; i++) {
            const passed = Math.hypot(wayX(way, i / 96) - wayX(way, (i - 1) / 96), wayY(way, i / 96) - wayY(way, (i - 1) / 96));
            if (passed > 1.01 * step || passed < 0.6 * step) assert.fail(`${counts}: a step of ${passed}, not ${step}`);
          }
        }
      }
    }
  }
  assert.ok(around > 50, `${around} of ${ways} ways go around`);
});

test("every card can be reached with the arrow keys", () => {
  for (const counts of worlds) {
    const s = scene(counts);
    const plan = cardsPlan(s, counts.map(() => ({ w: 100, h: 60 })), 900, 700, 1, null);
    assert.ok(plan);
    const seen = new Set([0]);
    for (const node of seen) for (const [dx, dy] of [[1, 0], [-1, 0], [0, 1], [0, -1]]) seen.add(Math.max(0, neighbourInDirection(plan, node, dx, dy)));
    assert.equal(seen.size, s.nodes, `${counts}`);
  }
});

test("a name too long for its place keeps its number", () => {
  const c = /** @type {CanvasRenderingContext2D} */ (/** @type {unknown} */ ({ font: "", measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }) }));
  useFont(c, "7px x");
  assert.deepEqual([60, 49, 35, 28, 20, -9].map((room) => fit(c, "server/0", room)), ["server/0", "serv…/0", "se…/0", "s…/0", "", ""]);
  assert.deepEqual([40, 28, 6].map((room) => fit(c, "a reply", room)), ["a re…", "a r…", ""]);
});

test("a row in words", () => {
  const label = { en: "threads", zh: "线程" };
  /** @param {string} text @param {number} [look] @returns {import("./cells.js").Cell} */
  const cell = (text, look = 0) => [text, "", "", look, 0, 0];
  Object.assign(globalThis, { document: { documentElement: { lang: "en" } } });
  assert.equal(describeRow({ label, form: "strip", cells: [cell("a"), cell("b", 2)], more: 3 }), "threads: a, b (waiting), +3");
  const signs = [{ color: "pink", look: "lit", label: { en: "the answer to another order", zh: "" } }];
  assert.equal(describeRow({ label, form: "strip", cells: [["#10", "", "pink", 1, 0, 0], cell("b", 1)] }, signs), "threads: #10 (the answer to another order), b (now)");
  const anyColor = [{ look: "hatched", label: { en: "not copied", zh: "" } }];
  /** @type {import("./cells.js").Cell[]} */
  const hatched = [["7", "", "blue", 2, 3, -1], ["8", "", "green", 2, 4, -1], ["#5", "", "green", 2, 0, 0]];
  assert.equal(describeRow({ label, form: "strip", cells: hatched }, anyColor), "threads: 7 (not copied), 8 (not copied), #5 (waiting)");
  assert.equal(describeRow({ label, form: "strip", cells: [cell("", 2), cell("", 2)] }, anyColor), "threads: 2 × not copied");
  assert.equal(describeRow({ label, form: "tail", cells: [cell("a"), cell("b")], more: 3 }), "threads: +3, a, b");
  assert.equal(describeRow({ label, form: "tail", cells: [cell("", 2), cell(""), cell("", 2)] }), "threads: 2 × waiting");
  assert.equal(describeRow({ label, form: "table", cells: [cell("17", 1), cell("add")] }), "threads: 17 = add (now)");
  assert.equal(describeRow({ label, form: "table", cells: [cell("17"), cell("add")], more: 36 }), "threads: 17 = add, +18");
  assert.equal(describeRow({ label, form: "table", cells: ["0", "4, 2", "1", "5, 5"].map((text) => cell(text)) }), "threads: 0 = 4, 2; 1 = 5, 5");
  assert.equal(describeRow({ label, form: "gauge", cells: [["", "", "", 0, 3, 4]] }), "threads: 3 / 4");
  for (const form of ["strip", "tail", "table", "stations", "gauge"]) assert.equal(describeRow({ label, form, cells: [] }), "threads: none");
  assert.equal(describeRow({ label, form: "strip", cells: [cell(""), cell("")] }), "threads: 2");
  assert.equal(describeRow({ label: { en: "", zh: "" }, form: "strip", cells: [] }), "");
});

test("a cell knows its message", () => {
  const of = (/** @type {string} */ text, /** @type {number} */ value, /** @type {number} */ max) => messageOf([text, "", "", 0, value, max]);
  assert.deepEqual([of("#3", 0, 0), of("", 5, 0), of("32", 35, -1), of("0", 0, -1)], [3, 5, 35, 0]);
  assert.deepEqual([of("32", 0, 0), of("3.2 MB", 7, 0), of("", 3, 4), of("", 0, 0)], [-1, -1, -1, -1]);
});

test("a card too low shortens its rows to whole lines, then leaves out what does not go in", () => {
  const label = { en: "", zh: "" };
  const cells = Array.from({ length: 8 }, () => /** @type {import("./cells.js").Cell} */ (["x", "", "", 0, 0, 0]));
  const rows = ["stations", "table", "gauge"].map((form) => ({ label, form, cells }));
  const shapes = [60, 76, 24].map((h) => ({ h, cell: 20, value: 20 }));
  assert.deepEqual(shareHeight(rows, shapes, 1, 200), { heights: [60, 76, 24], gap: 6 });
  assert.deepEqual(shareHeight(rows, shapes, 1, 142).heights, [60, 57, 17]);
  assert.deepEqual(shareHeight(rows, shapes, 1, 100).heights, [60, 19, 17]);
  assert.deepEqual(shareHeight(rows, shapes, 1, 50).heights, [21, 19, 0]);
  for (let room = 0; room < 250; room += 0.25) {
    const { heights, gap } = shareHeight(rows, shapes, 1, room);
    assert.ok(heights.every((h, i) => h === 0 || h >= [21, 19, 17][i]), `${room}: ${heights} cuts a line`);
    const shown = heights.filter((h) => h > 0);
    assert.ok(shown.reduce((sum, h) => sum + h, 0) + gap * (shown.length - 1) <= room + 0.6, `${room}`);
  }
});

test("instants are as exact as the scale needs", () => {
  assert.deepEqual([timeText(2e6, 1e6), timeText(250_000, 50_000), timeText(12_500, 500), timeText(1_250, 50), timeText(7, 2)], ["2 s", "0.25 s", "12.5 ms", "1.25 ms", "7 µs"]);
});

test("a row that is to grow has its place from the start", () => {
  const label = { en: "", zh: "" };
  const cells = Array.from({ length: 8 }, () => /** @type {import("./cells.js").Cell} */ (["x", "", "", 0, 0, 0]));
  for (const form of ["strip", "tail", "table"]) {
    assert.equal(heightOfRow({ label, form, cells: [], room: 8 }, 1, 100, 30), heightOfRow({ label, form, cells }, 1, 100, 30), form);
  }
});

test("a tail with little room keeps its last cells, and counts the others before them", () => {
  /** @type {string[]} */
  let said = [];
  const c = /** @type {CanvasRenderingContext2D} */ (/** @type {unknown} */ (new Proxy({ font: "", measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }), fillText: (/** @type {string} */ text) => said.push(text) },
    { get: (target, name) => /** @type {any} */ (target)[name] ?? (() => {}), set: () => true })));
  const theme = /** @type {import("./theme.js").Theme} */ (/** @type {unknown} */ ({ scale: 1, color: () => "#000000" }));
  /** @param {string[]} texts @param {number} more @returns {import("./rows.js").Row} */
  const row = (texts, more) => ({ label: { en: "", zh: "" }, form: "tail", more, cells: texts.map((text) => [text, "", text === "HW" ? "" : "done", 0, 0, 0]) });
  /** @param {import("./rows.js").Row} one @param {number} w @param {number} h */
  const drawn = (one, w, h) => {
    said = [];
    drawRow(c, theme, one, { h, cell: 24, value: 0 }, 0, 0, w, h);
    return said.join(" ");
  };
  assert.equal(drawn(row(["1", "2", "HW", "3"], 0), 110, 20), "1 2 HW 3");
  assert.equal(drawn(row(["0", "HW", "1", "2", "3", "4"], 0), 110, 20), "+2 2 3 4"); // the mark is no record
  assert.equal(drawn(row(["1", "2", "HW", "3"], 7), 110, 20), "+8 2 HW 3");
  assert.equal(drawn(row(["1", "2", "HW", "3"], 7), 60, 20), "+9 3");
  assert.equal(drawn(row(["1", "2", "3", "4", "5"], 0), 60, 43), "+2 3 4 5");
  assert.equal(drawn(row(["1", "2", "3"], 0), 40, 20), "+2 3");
});

test("where not all rows have room for their labels, those of a card that stands alone go first", () => {
  const [one, many] = [{ w: 168, h: 130, bare: 105, lean: 71 }, { w: 168, h: 90, bare: 67, lean: 50 }];
  const { h = [] } = cardsPlan({ ...scene([1, 1, 4, 4]), layout: "fork" }, [one, one, many, many], 390, 520, 1, null)?.cards ?? {};
  assert.ok(h[0] >= 105 && h[1] >= 105 && h[2] >= 50, `${h}`);
});

test("a card with nothing but its name is still a card", () => {
  assert.ok(cardsPlan(scene([6, 3]), [{ w: 168, h: 100 }, { w: 168, h: 36 }], 700, 400, 1.5, null)?.cards);
});
