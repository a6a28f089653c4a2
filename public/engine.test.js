import assert from "node:assert/strict";
import { test } from "node:test";
import { catalogue, compiled } from "./engine.js";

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
  t.mock.timers.tick(15_000);
  t.mock.timers.tick(15_000);
  assert.equal(await stalled.result, "fetch");

  const { line, result } = await download("slow");
  for (const byte of emptyProgram) {
    t.mock.timers.tick(60_000); // in one leap, as for a frozen tab
    await line.write(Uint8Array.of(byte));
    await turn();
  }
  await line.close();
  assert.equal(await result, "compiled");
});

test("a catalogue that stalls is given up", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  globalThis.fetch = async () => new Response(new ReadableStream());
  const result = catalogue();
  await turn();
  t.mock.timers.tick(15_000);
  t.mock.timers.tick(15_000);
  await assert.rejects(result, { what: "fetch" });
});
