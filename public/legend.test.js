import assert from "node:assert/strict";
import { test } from "node:test";
import { Legend } from "./legend.js";

const createElement = (/** @type {string} */ tag) => ({ tag, dataset: {}, children: [], append() {}, setAttribute() {} });
Object.assign(globalThis, { document: { documentElement: { lang: "en" }, createElement } });

test("four kinds of packets fold the legend, as on the full page", () => {
  const folds = (/** @type {number} */ kinds) => {
    let first = "";
    const host = /** @type {any} */ ({ replaceChildren: (/** @type {{tag: string}} */ { tag }) => (first = tag) });
    new Legend(host).show({ states: [], kinds: Array(kinds).fill({ label: { en: "a", zh: "a" } }) });
    return first === "button";
  };
  assert.deepEqual([3, 4].map(folds), [false, true]);
});
