import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { choicesOf, reindented, rightOf } from "./choices.js";

test("choices are read as the page shows them", () => {
  for (const { below, ...want } of JSON.parse(readFileSync(new URL("../ui/testdata/choices.json", import.meta.url), "utf8"))) {
    const { choices } = choicesOf(["??? Who?", ...below.split("\n")], 0);
    assert.deepEqual({ choices: choices.map(({ words }) => words), right: rightOf(choices) + 1 }, want, below);
  }
});

test("an answer may be indented in other ways than by four spaces", () => {
  const lesson = (/** @type {string} */ by) => `??? Who?\n${by}- [ ] One\n${by}  of them\n${by}- [x] All\n\n${by}Why.\n\n- A list\n  goes on\n??? How?\n\n${by}So.\n`;
  for (const by of ["\t", "  ", "   ", "    ", "        ", "\u3000\u3000", "\u00a0 \u00a0 "]) assert.equal(reindented(lesson(by)), lesson("    "), JSON.stringify(by));
  assert.equal(reindented("??? Who?\r\n\t- [x] One\r\n\t\tof them"), "??? Who?\n    - [x] One\n      of them");
});

test("no question comes before those that students may have answered", () => {
  const lesson = "??? Who?\n\t- [x] One\n\t- [ ] All\n??? When?\n    - [ ] Now\n    - [x] Later";
  assert.equal(reindented(lesson), lesson);
});
