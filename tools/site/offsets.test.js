import assert from "node:assert/strict";
import { test } from "node:test";
import { folded } from "./offsets.mjs";

// That whole programs do the same is slim.test.js's to show.

const section = (...code) => Buffer.from([1, code.flat().length + 2, 0, ...code.flat(), 0x0b]);
const [stack, other, add] = [[0x20, 1], [0x20, 2], 0x7c];
const sum = (offset) => [...stack, 0xad, 0x42, offset, add, 0xa7];
const load = (...offset) => [0x29, 3, ...offset];
const store = (offset) => [0x37, 3, offset];

test("a load adds the offset to its own", () => {
  assert.deepEqual(folded(section(sum(24), load(120))), section(stack, load(0x90, 1)));
});

test("a store is found behind its value, which has loads", () => {
  const before = section(sum(8), sum(16), load(0), other, load(0), add, store(0));
  assert.deepEqual(folded(before), section(stack, stack, load(16), other, load(0), add, store(8)));
});

for (const [what, code] of Object.entries({
  "goes downwards": [sum(0x78), load(0)],
  "is the value that is stored": [other, sum(8), [0x36, 2, 0]],
  "is kept in a local too": [sum(8), [0x22, 2], load(0)],
  "is compared": [sum(8), other, 0x46, load(0)],
  "lies under another store": [sum(8), other, other, store(0), other, store(0)],
  "may be the argument of a call": [sum(8), [0x10, 7], load(0)],
  "is copied to": [sum(8), other, other, [0xfc, 10, 0, 0]],
  "is the bytes of a float": [0x44, sum(8), 0x01, load(0)],
  "stands beside an instruction that is not known": [sum(8), load(0), [0xfd, 0]],
})) {
  test(`a sum stays that ${what}`, () => assert.deepEqual(folded(section(...code)), section(...code)));
}
