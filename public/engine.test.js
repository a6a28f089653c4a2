import assert from "node:assert/strict";
import { test } from "node:test";
import { compiled } from "./engine.js";

const emptyProgram = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
const turn = () => new Promise((resolve) => setImmediate(resolve));

/** Begins a download whose bytes the test sends. @param {string} program */
async function download(program) {
  const { readable, writable } = new TransformStream();
  Object.assign(globalThis, { DecompressionStream: undefined, fetch: async () => new Response(readable) });
  const result = compiled(program).then(() => "compiled", (error) => error.what);
  await turn();
  return { line: writable.getWriter(), result };
}

test("a download that breaks off is blamed on the connection", async () => {
  const { line, result } = await download("broken");
  await line.abort(new TypeError("network error"));
  assert.equal(await result, "fetch");
});

test("a download that stalls is given up, and a slow one is not", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const stalled = await download("slow");
  t.mock.timers.tick(30_000);
  assert.equal(await stalled.result, "fetch");

  const { line, result } = await download("slow");
  for (const byte of emptyProgram) {
    t.mock.timers.tick(29_000);
    await line.write(Uint8Array.of(byte));
    await turn();
  }
  await line.close();
  assert.equal(await result, "compiled");
});
