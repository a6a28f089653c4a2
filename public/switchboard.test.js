import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeCommand } from "./draw/commands.js";

/** @type {FakeWorker[]} */
const workers = [];

/** An engine that says only what the test has it say. */
class FakeWorker {
  /** @type {(event: {data: unknown}) => void} */
  onmessage = () => {};
  constructor() {
    workers.push(this);
    queueMicrotask(() => this.onmessage({ data: "loaded" }));
  }
  postMessage() {}
  terminate() {}
  opens() {
    this.onmessage({ data: encodeCommand({ frame: "opened" }).buffer });
  }
}

const emptyProgram = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
Object.assign(globalThis, {
  document: { documentElement: { dataset: { programs: "own/echo=own rpc/call=ownrpc" } }, createElement: () => ({ getContext: () => ({}) }) },
  location: { protocol: "http:" },
  Worker: FakeWorker,
  DecompressionStream: undefined,
  fetch: async () => new Response(emptyProgram),
});
const { Switchboard } = await import("./switchboard.js");

const open = () => encodeCommand({ verb: "open", run: { lab: "own/echo" } });

for (const first of ["own/echo", "rpc/call"]) {
  for (const answers of [1, 2]) {
    test(`after ${first}, a new engine that answers ${answers} of two Opens ${answers < 2 ? "is replaced" : "stays"}`, async (t) => {
      t.mock.timers.enable({ apis: ["setTimeout"] });
      const events = { onframe() {}, onprogress() {}, onfail() {}, onwait() {}, ondone() {} };
      const board = new Switchboard(events);
      await board.start(first, Promise.resolve());
      if (first !== "own/echo") {
        await new Promise((done) => {
          events.ondone = () => done(null);
          board.post(open());
        });
      }
      const engines = workers.length;
      board.post(open());
      for (let i = 0; i < answers; i++) workers[engines - 1].opens();
      t.mock.timers.tick(3000);
      assert.equal(workers.length - engines, 2 - answers);
    });
  }
}
