import assert from "node:assert/strict";
import { test } from "node:test";
import { straightened } from "./jumps.mjs";

// That whole programs do the same is slim.test.js's to show.

const [block, loop, when, end] = [[0x02, 0x40], [0x03, 0x40], [0x04, 0x40], 0x0b];
const jump = (to, outwards) => [0x41, to, 0x21, 0, 0x0c, outwards];
const section = (...code) => Buffer.from([1, code.flat().length + 1, 0, ...code.flat()]);

const table = (...outwards) => [0x20, 0, 0x0e, outwards.length - 1, ...outwards];
const shortened = (...outwards) => [0x20, 0, 0x45, 0x0d, 0, ...block, ...table(...outwards), end, 0x00];
const call = (outwards) => [0x10, 7, 0x23, 0, 0x21, 1, 0x0d, outwards];

test("jumps forwards are plain branches, and the table keeps those backwards", () => {
  const float = [0x44, ...jump(2, 2), 0, 0]; // it only looks like one
  const before = section(loop, block, block, block, table(0, 1, 2), end, when, jump(2, 3), end, float, end, jump(1, 1), jump(2, 1), end, end, end);
  const after = section(loop, block, block, block, shortened(1, 2, 0), end, when, [0x0c, 2], end, float, end, jump(1, 1), [0x0c, 0], end, end, end);
  assert.deepEqual(straightened(before), after);
  assert.deepEqual(straightened(after), after);
});

test("a goroutine can go on after a call and before one, and without a jump backwards there is no loop", () => {
  const deferred = [0x01, 0x20, 1, 0x41, 8, 0x6b];
  const rest = [end, call(4), end, 0x01, end, 0x01, end, deferred, end, end, end];
  const before = section(block, loop, block, block, block, block, table(0, 1, 2, 3), ...rest);
  assert.deepEqual(straightened(before), section(block, block, block, block, block, block, shortened(1, 2, 0, 4), ...rest));
});

test("the call for a panic does not come back", () => {
  const before = section(block, block, table(0), end, when, call(1), end, end, end);
  assert.deepEqual(straightened(before), section(block, block, shortened(1), end, when, [0x10, 7, 0x0f], end, end, end));
});

test("a function with an instruction that is not known stays as it is", () => {
  const unknown = section(loop, block, block, [0x20, 0, 0x0e, 1, 0, 1], end, jump(1, 1), end, [0xfd, 0], end, end);
  assert.deepEqual(straightened(unknown), unknown);
});
