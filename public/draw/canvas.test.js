import assert from "node:assert/strict";
import test from "node:test";
import { Chart } from "./chart.js";
import { SequenceView } from "./sequence.js";
import { Stage } from "./stage.js";

/** Sets up a page; what it returns zooms that page, while no element changes its size. */
function zoomablePage() {
  /** @type {(EventTarget & {media: string})[]} */
  const queries = [];
  const Observer = class { observe() {} };
  const element = () => Object.assign(new EventTarget(), { style: {}, setAttribute() {}, append() {}, replaceChildren() {}, getContext() {} });
  Object.assign(globalThis, {
    window: { devicePixelRatio: 1 }, getComputedStyle: () => ({ getPropertyValue: () => "" }),
    document: { documentElement: { lang: "en" }, createElement: element, getElementById: element },
    MutationObserver: Observer, ResizeObserver: Observer, requestAnimationFrame() {},
    matchMedia(/** @type {string} */ media) {
      queries.push(Object.assign(new EventTarget(), { media }));
      return queries.at(-1);
    },
  });
  return (/** @type {number} */ ratio) => {
    const ended = queries.filter(({ media }) => media === `(resolution: ${window.devicePixelRatio}dppx)`);
    window.devicePixelRatio = ratio;
    for (const query of ended) query.dispatchEvent(new Event("change"));
  };
}

for (const View of [Stage, Chart, SequenceView]) {
  test(`a ${View.name} of a fixed size is drawn anew after each zoom`, () => {
    const zoom = zoomablePage();
    const view = new View(/** @type {any} */ ({ clientWidth: 400, clientHeight: 300, append() {} }), /** @type {any} */ ({}));
    for (const ratio of [2, 1.5, 1]) {
      view.pending = false;
      zoom(ratio);
      assert.ok(view.pending, `at ${ratio}`);
      if (view instanceof Stage) assert.equal(view.dpr, ratio);
    }
    const { scale } = view.theme;
    Object.assign(globalThis, { getComputedStyle: () => ({ getPropertyValue: () => "", fontSize: "32px" }) });
    zoom(0.5);
    assert.ok(view.theme.scale > scale, "its letters follow the page's");
  });
}

test("cards are measured anew when a resize changes the size of letters, and only then", (t) => {
  zoomablePage();
  const host = { clientWidth: 400, clientHeight: 300, append() {} };
  const stage = new Stage(/** @type {any} */ (host), /** @type {any} */ ({}));
  const { mock } = t.mock.method(stage.cards, "remeasure");
  for (const [pixels, times] of [[16, 0], [32, 1], [32, 1], [24, 2]]) {
    Object.assign(globalThis, { getComputedStyle: () => ({ getPropertyValue: () => "", fontSize: `${pixels}px` }) });
    host.clientHeight++;
    stage.resize();
    assert.equal(mock.callCount(), times, `at ${pixels}px`);
  }
});
