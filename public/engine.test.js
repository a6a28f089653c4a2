import assert from "node:assert/strict";
import { test } from "node:test";
import { catalogue, compiled, startEngine } from "./engine.js";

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

test("a request that gets no answer is ended, but may wait for its turn", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let ended = false;
  globalThis.fetch = (_, options) => new Promise(() => options?.signal?.addEventListener("abort", () => (ended = true)));
  const result = catalogue().catch((error) => error.what);
  for (let seconds = 15; seconds <= 120; seconds += 15) {
    t.mock.timers.tick(15_000);
    await turn();
    assert.equal(ended, seconds === 120);
  }
  assert.equal(await result, "fetch");
});

test("a login page is no catalogue, and a catalogue with a page's type is one", async () => {
  for (const [chunks, wanted] of [[["\n", "<h1>Log in"], "fetch"], [["a", "<"], 2]]) {
    const body = new ReadableStream({
      start(out) {
        for (const chunk of /** @type {string[]} */ (chunks)) out.enqueue(new TextEncoder().encode(chunk));
        out.close();
      },
    });
    globalThis.fetch = async () => new Response(body, { headers: { "content-type": "text/html" } });
    assert.equal(await catalogue().then(({ length }) => length, ({ what }) => what), wanted);
  }
});

test("a worker whose scripts stall is ended; their time begins after the program", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let ended = false;
  Object.assign(globalThis, {
    location: { protocol: "https:" },
    document: { createElement: () => ({ getContext: () => ({}) }) },
    Worker: class {
      terminate = () => (ended = true);
    },
  });
  const { line, result } = await download("without-worker");
  const started = startEngine({ program: "without-worker", onprogress() {}, onframe() {}, onfail() {} }).catch((error) => error.what);
  for (const byte of emptyProgram) {
    t.mock.timers.tick(60_000);
    await line.write(Uint8Array.of(byte));
    await turn();
  }
  await line.close();
  await result;
  await turn();
  for (const wanted of [false, true]) {
    t.mock.timers.tick(60_000);
    await turn();
    assert.equal(ended, wanted);
  }
  assert.equal(await started, "fetch");
});
