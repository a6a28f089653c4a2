import assert from "node:assert/strict";
import test from "node:test";
import { Rest } from "./rest.js";

/** A run in a frame of Firefox's: an observer hears of the first sight and of changes, but nothing while the frame is hidden. */
function framed() {
  let paint = () => {};
  class IntersectionObserver {
    told = false;
    reached = 0;
    /** @param {(entries: object[]) => void} tell @param {{threshold: number[]}} options */
    constructor(tell, { threshold }) {
      paint = () => {
        const reached = threshold.filter((share) => run.share >= share).length;
        if (!this.told || reached !== this.reached) tell([{ isIntersecting: true, intersectionRatio: run.share }]);
        this.reached = reached;
        this.told = true;
      };
    }
    observe() {}
    disconnect() {
      this.told = false;
    }
  }
  Object.assign(globalThis, { IntersectionObserver });
  const run = { plays: true, shown: true, share: 1 };
  const element = /** @type {Element} */ ({ checkVisibility: () => run.shown });
  const rest = new Rest(element, { playing: () => run.plays, post: (verb) => (run.plays = verb === "play") });
  const show = (/** @type {boolean} */ shown) => {
    run.shown = shown;
    if (shown) paint();
  };
  show(true);
  return { run, rest, show };
}

test("a run rests while its frame is hidden, each time", () => {
  const { run, rest, show } = framed();
  for (const shown of [false, true, false, true]) {
    show(shown);
    rest.check();
    assert.equal(run.plays, shown);
  }
});

test("a run that is started in a hidden frame plays", () => {
  const { run, rest, show } = framed();
  run.plays = false;
  show(false);
  rest.wake();
  run.plays = true;
  rest.check();
  assert.ok(run.plays);
});

test("a run that is paused as its frame is hidden stays paused", () => {
  const { run, rest, show } = framed();
  show(false);
  rest.stop();
  rest.check(); // a status from before the pause
  run.plays = false;
  rest.check();
  show(true);
  assert.ok(!run.plays);

  run.plays = true; // by the visitor
  show(false);
  rest.check();
  assert.ok(!run.plays);
});

test("a run rests where its frame only touches the window, as in a closed <details>", () => {
  const { run, show } = framed();
  run.share = 0;
  show(true);
  assert.ok(!run.plays);
});

test("a run rests where a carousel's rounding leaves one pixel of it, and plays where a strip shows", () => {
  const { run, show } = framed();
  for (const pixels of [1, 20, 1, 600]) {
    run.share = pixels / 600;
    show(true);
    assert.equal(run.plays, pixels > 1, `${pixels} px`);
  }
});
