import assert from "node:assert/strict";
import { test } from "node:test";
import { Cards } from "./draw/cards.js";
import { fetchScript, watched } from "./stall.js";

/** @param {string} text */
const script = (text) => `data:text/javascript,${encodeURIComponent(text)}`;

test("a script that is late is given up, and runs once when it comes", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const name = script("export const runs = (globalThis.runs = (globalThis.runs ?? 0) + 1)");
  const late = fetchScript(name);
  t.mock.timers.tick(60_000);
  t.mock.timers.tick(60_000);
  await assert.rejects(late, /stalled/);
  assert.equal((await fetchScript(name)).runs, 1);
});

test("a script that has failed is asked for again", async () => {
  const name = script("export const came = network");
  await assert.rejects(fetchScript(name), /network/);
  Object.assign(globalThis, { network: true });
  assert.ok((await fetchScript(name)).came);
});

test("a lesson with a page's type may begin with a tag", async () => {
  const read = (/** @type {string} */ text) => watched(new Response(text, { headers: { "content-type": "text/html" } })).text();
  for (const lesson of ["<!-- CC BY -->\r\n# Rumors", '<a name="top"></a>\n\n## Rumors']) assert.equal(await read(lesson), lesson);
  for (const page of ["<!-- proxy -->\n<h1>Log in", "<style>\n#form {}", "<!--\n# Licence\n-->\n<HTML>"]) await assert.rejects(read(page), /a page has come/);
});

test("cards are drawn without a script for boards that is late, and again when it comes", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  Object.assign(globalThis, { document: { documentElement: { lang: "en" }, createElement: () => ({ getContext: () => ({ measureText: () => ({ width: 7 }) }) }) } });
  const /** @type {any} */ scene = { nodes: 1, roles: [{ name: "broker", first: 0, count: 1 }], states: [] };
  let drawings = 0;
  const cards = new Cards(() => drawings++);
  cards.take({ frame: "cards", cards: [{ node: 0, rows: [], board: { boxes: [], lines: [] } }] }, scene, /** @type {any} */ ({ scale: 1, font: "x" }));
  assert.ok(cards.waiting);
  t.mock.timers.tick(10_000); // no import ends before this test awaits something
  assert.deepEqual([cards.waiting, drawings], [false, 1]);
  await new Promise((resolve) => (cards.onboards = () => resolve(true)));
});
