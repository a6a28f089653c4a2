import assert from "node:assert/strict";
import { test } from "node:test";
import { straightened } from "./jumps.mjs";

// That whole programs do the same is slim.test.js's to show.

const [block, loop, when, end] = [[0x02, 0x40], [0x03, 0x40], [0x04, 0x40], 0x0b];
const jump = (to, outwards) => [0x41, to, 0x21, 0, 0x0c, outwards];
const section = (...code) => Buffer.from([1, code.flat().length + 1, 0, ...code.flat()]);

test("jumps forwards are plain branches, and those backwards keep to the table", () => {
  const table = [0x20, 0, 0x0e, 2, 0, 1, 2];
  const float = [0x44, ...jump(2, 2), 0, 0]; // it only looks like one
  const before = section(loop, block, block, block, table, end, when, jump(2, 3), end, float, end, jump(1, 1), jump(2, 1), end, end, end);
  const after = section(loop, block, block, block, [0x20, 0, 0x45, 0x0d, 0], table, end, when, [0x0c, 2], end, float, end, jump(1, 1), [0x0c, 0], end, end, end);
  assert.deepEqual(straightened(before), after);
});

test("a function with an instruction that is not known stays as it is", () => {
  const unknown = section(loop, block, block, [0x20, 0, 0x0e, 1, 0, 1], end, jump(1, 1), end, [0xfd, 0], end, end);
  assert.deepEqual(straightened(unknown), unknown);
});
