import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { choicesOf, rightOf } from "./choices.js";

test("choices are read as the page shows them", () => {
  for (const { below, ...want } of JSON.parse(readFileSync(new URL("../ui/testdata/choices.json", import.meta.url), "utf8"))) {
    const { choices } = choicesOf(["??? Who?", ...below.split("\n")], 0);
    assert.deepEqual({ choices: choices.map(({ words }) => words), right: rightOf(choices) + 1 }, want, below);
  }
});
