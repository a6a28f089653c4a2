import assert from "node:assert/strict";
import { test } from "node:test";

test("a page is kept while the service worker's own update stalls", async () => {
  const /** @type {string[]} */ told = [];
  const active = { postMessage: (/** @type {string[]} */ [page]) => told.push(page) };
  const browser = {
    location: new URL("https://example.org/#gossip/rumor"),
    document: { documentElement: { dataset: {} } },
    navigator: { serviceWorker: { register: () => new Promise(() => {}), ready: Promise.resolve({ active }) } },
    PerformanceObserver: class {
      constructor(/** @type {(list: object) => void} */ hear) {
        this.observe = () => hear({ getEntries: () => [] });
      }
    },
  };
  for (const [name, value] of Object.entries(browser)) Object.defineProperty(globalThis, name, { value });
  (await import("./keep.js")).keepForOffline();
  await new Promise(setImmediate);
  assert.deepEqual(told, ["https://example.org/"]);
});
