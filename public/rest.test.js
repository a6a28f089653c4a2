import assert from "node:assert/strict";
import test from "node:test";
import { Rest } from "./rest.js";

/** A run in a frame of Firefox's: an observer hears of the first sight and of changes, but nothing while the frame is hidden. */
function framed() {
  let paint = () => {};
  class IntersectionObserver {
    told = false;
    /** @param {(entries: object[]) => void} tell */
    constructor(tell) {
      paint = () => {
        if (!this.told) tell([{ isIntersecting: true, intersectionRatio: run.share }]);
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
  const { run, rest, show } = framed();
  run.share = 0;
  rest.observer.disconnect(); // so that it tells again
  show(true);
  assert.ok(!run.plays);
});
