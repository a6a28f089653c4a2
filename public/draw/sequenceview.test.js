import assert from "node:assert/strict";
import test from "node:test";
import { SequenceView } from "./sequence.js";

/** A view of the time from 4 s to 5 s, in which two packets fall on the instant 4.25 s. */
function atOneInstant() {
  const canvas = Object.assign(new EventTarget(), { style: {}, setAttribute() {}, append() {}, replaceChildren() {}, getContext() {}, setPointerCapture() {} });
  const Observer = class { observe() {} };
  Object.assign(globalThis, {
    document: { documentElement: { lang: "en" }, createElement: () => canvas }, getComputedStyle: () => ({ getPropertyValue: () => "" }),
    window: {}, MutationObserver: Observer, ResizeObserver: Observer, matchMedia: () => new EventTarget(), requestAnimationFrame() {},
  });
  /** @type {[string, number][]} */
  const asked = [];
  const host = { clientWidth: 400, clientHeight: 258, append() {} }; // 200 pixels for the time
  const view = new SequenceView(/** @type {any} */ (host), { onpick: (kind, at) => asked.push([kind, at]), say() {} });
  const instants = Float64Array.of(4.25e6, 4.25e6);
  view.setScene(/** @type {any} */ ({ nodes: 2 }));
  view.setData(/** @type {any} */ ({ until: 5e6, now: 9e6, span: 1e6, id: Float64Array.of(1, 2), sent: instants, end: instants, routine: [] }));
  assert.ok(view.ordered);
  /** @param {string} name @param {object} fields */
  const send = (name, fields) => canvas.dispatchEvent(Object.assign(new Event(name), fields));
  return { asked, send };
}

test("where packets stand by their order, Page Up and Page Down move through time", () => {
  const { asked, send } = atOneInstant();
  for (const key of ["PageUp", "PageDown"]) send("keydown", { key });
  assert.deepEqual(asked, [["until", 4.5e6], ["until", 5.5e6]]);
});

test("where packets stand by their order, one zooms at their instant", () => {
  const { asked, send } = atOneInstant();
  send("keydown", { key: "-" });
  send("wheel", { deltaY: -100, offsetY: 50 });
  assert.deepEqual(asked, [["longer", 4.25e6], ["shorter", 4.25e6]]);
});

test("where packets stand by their order, a drag moves through time", () => {
  const { asked, send } = atOneInstant();
  send("pointerdown", { pointerType: "touch", offsetY: 50 });
  send("pointermove", { pointerType: "touch", offsetY: 150 });
  assert.deepEqual(asked, [["until", 4.5e6]]);
});
