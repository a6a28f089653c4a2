import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

test("a helper's error is not passed on as the engine's", () => {
  const /** @type {any} */ helper = { postMessage() {} };
  const /** @type {any} */ scope = { navigator: {}, location: {}, importScripts() {}, postMessage() {}, Worker: function () { return helper; } };
  runInNewContext(readFileSync(new URL("worker.js", import.meta.url), "utf8"), scope);
  scope.grapevineHelp(0, new Uint8Array());
  const error = new Event("error", { cancelable: true });
  helper.onerror?.(error);
  assert.ok(error.defaultPrevented);
});
