import assert from "node:assert/strict";
import test from "node:test";
import { handle } from "./sequencehands.js";

test("a button that comes up elsewhere, as under a menu, leaves nothing to drag", () => {
  const canvas = Object.assign(new EventTarget(), { setPointerCapture() {} });
  /** @type {number[]} */
  const dragged = [];
  handle(/** @type {any} */ (canvas), { zoom() {}, drag: (pixels) => dragged.push(pixels), rest() {} });
  /** @param {string} name @param {number} offsetY @param {number} buttons */
  const pointer = (name, offsetY, buttons) => canvas.dispatchEvent(Object.assign(new Event(name), { pointerId: 1, offsetX: 0, offsetY, buttons }));
  pointer("pointerdown", 10, 2);
  pointer("pointermove", 50, 0);
  pointer("pointerdown", 50, 1);
  pointer("pointermove", 80, 1);
  assert.deepEqual(dragged, [30]);
});
