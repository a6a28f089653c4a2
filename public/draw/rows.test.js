import assert from "node:assert/strict";
import test from "node:test";
import { cardsPlan } from "./cardplan.js";
import { Cards } from "./cards.js";
import { drawRow, shareHeight } from "./rows.js";

test("a card's foot gives way before its only row does", () => {
  /** @type {string[]} */
  const written = [];
  const known = { font: "", measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }), fillText: (/** @type {string} */ text) => written.push(text) };
  const c = /** @type {any} */ (new Proxy(known, { get: (it, name) => Reflect.get(it, name) ?? (() => {}) }));
  Object.assign(globalThis, { document: { documentElement: { lang: "en" }, createElement: () => ({ getContext: () => c }) } });
  const theme = /** @type {any} */ ({ scale: 1, font: "x", color: () => "", tint: () => "" });
  const scene = /** @type {any} */ ({ nodes: 1, roles: [{ name: "consumer", first: 0, count: 1 }], states: [] });
  const cards = new Cards();
  cards.take({ frame: "cards", cards: [{ node: 0, rows: [{ label: { en: "", zh: "" }, form: "strip", cells: [["#12", "", "", 0, 0, 0]] }] }] }, scene, theme);
  for (const [h, seen] of /** @type {[number, boolean][]} */ ([[50, true], [47, true], [44, false]])) {
    written.length = 0;
    cards.draw(c, /** @type {any} */ ({ theme, scene, picture: { states: [0] }, plan: { x: [0], y: [0], cards: { w: [150], h: [h], zoom: 1 } } }), 0);
    assert.equal(written.includes("#12"), seen, `${h} pixels high`);
  }
});

test("on a phone three high cards stand abreast, rather than lose most of their rows", () => {
  const roles = [2, 1, 1, 1].map((count, i) => ({ name: "abcd"[i], first: i && i + 1, count }));
  const scene = /** @type {any} */ ({ nodes: 5, layout: "columns", roles, edge_from: [], edge_to: [] });
  // As in rpc/io.
  const wanted = [[233, 122, 71], [355, 246, 178], [348, 239, 171], [509, 285, 200]].map(([h, bare, lean], i) => ({ w: 168, h, name: 90, whole: i ? 147 : 90, bare, lean }));
  assert.deepEqual(cardsPlan(scene, wanted, 390, 531, 1, null)?.cards?.lines.bands, [[0], [1, 2, 3]]);
});

test("on a low card an empty row gives its line to its label", () => {
  /** @type {string[]} */
  const written = [];
  const known = { font: "", measureText: (/** @type {string} */ text) => ({ width: 7 * text.length }), fillText: (/** @type {string} */ text) => written.push(text) };
  const c = /** @type {any} */ (new Proxy(known, { get: (it, name) => Reflect.get(it, name) ?? (() => {}) }));
  Object.assign(globalThis, { document: { documentElement: { lang: "en" } } });
  const row = { label: { en: "orders: master", zh: "" }, form: "strip", cells: [], sample: { en: "#12", zh: "" } };
  drawRow(c, /** @type {any} */ ({ scale: 1 }), row, { h: 37, cell: 30, value: 0 }, 0, 0, 160, 20);
  assert.ok(written.includes("orders: master"), `written: ${written}`);
});

test("on a low card no partition stands under the label of another", () => {
  Object.assign(globalThis, { document: { documentElement: { lang: "en" } } });
  const sample = { en: "#12", zh: "" };
  const rows = ["partition 0 ★", "partition 1", "committed, never done"].map((en) => ({ label: { en, zh: "" }, form: "strip", cells: [], sample }));
  const shapes = rows.map(() => ({ h: 37, cell: 30, value: 0 }));
  const heights = [62, 79, 96, 113].map((room) => shareHeight(rows, shapes, 1, room).heights);
  assert.deepEqual(heights, [[20, 20, 20], [20, 37, 20], [37, 37, 20], [37, 37, 37]]);
});
