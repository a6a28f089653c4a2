import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeCommand } from "./draw/commands.js";
import { decode } from "./draw/frames.js";
import { Recording, recordingOf, unlessLate } from "./recording.js";

/** @param {string} frame @param {number} now */
const frame = (frame, now) => encodeCommand({ frame, now });

/** A recording of a picture every 10 ms, at 0, 100, 200... µs. @param {number} pictures */
function file(pictures) {
  const turns = Array.from({ length: pictures }, (_, i) => {
    const picture = frame("picture", 100 * i);
    return [0x81, 0x58, picture.length, ...picture];
  });
  const every = encodeCommand({ every: 10_000 });
  return Uint8Array.from([0xa2, ...every.subarray(1), 0x65, ...Buffer.from("turns"), 0x98, pictures, ...turns.flat()]).buffer;
}

test("the engine takes over where the stage is", (t) => {
  let clock = 0;
  let draw = () => {};
  t.mock.method(performance, "now", () => clock);
  Object.assign(globalThis, { requestAnimationFrame: (/** @type {() => void} */ f) => (draw = f) });
  /** @type {number[]} */
  const shown = [];
  /** @type {number[]} */
  const sent = [];
  const recording = new Recording({
    now: () => shown[shown.length - 1],
    show: (bytes) => shown.push(decode(bytes).now),
    seek: (at) => sent.push(at),
  });
  const pass = (/** @type {string} */ name, /** @type {number} */ now) => recording.pass(frame(name, now)).map((bytes) => decode(bytes).now);

  recording.play(file(40));
  clock = 50;
  draw();
  assert.deepEqual(shown, [0, 100, 200, 300, 400, 500]);

  assert.deepEqual(pass("status", 0), [0], "what is not for the stage passes");
  assert.deepEqual(pass("scene", 0), []);
  assert.deepEqual(pass("cards", 1), []);
  assert.deepEqual(pass("picture", 0), []);
  assert.deepEqual(sent, [500], "it is sent to the instant on the stage, once");

  clock = 80;
  draw();
  assert.deepEqual(pass("picture", 500), [], "the stage has moved on");
  assert.deepEqual(sent, [500, 1100], "as far ahead as the stage got in the meantime");
  assert.deepEqual(pass("picture", 510), []);
  assert.equal(sent.length, 2, "while it is on its way it is left alone");

  assert.deepEqual(pass("picture", 1100), [1, 1100], "with the cards that were held back");
  clock = 200;
  draw();
  assert.equal(shown.length, 9, "the recording is over");
  assert.deepEqual(pass("picture", 0), [0], "the visitor may go back");
});

test("without a recording the stage is the engine's", () => {
  const recording = new Recording({ now: () => 0, show: () => {}, seek: () => assert.fail("it is where it should be") });
  assert.equal(recording.play(new TextEncoder().encode("<!doctype html>").buffer), false);
  const scene = frame("scene", 0);
  assert.deepEqual(recording.pass(scene), [scene]);
  assert.ok(recording.over);
});

test("a recording that does not come is done without", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const waited = unlessLate(new Promise(() => {}));
  t.mock.timers.tick(5000);
  t.mock.timers.tick(5000);
  assert.equal(await waited, null);
});

test("a recording is for every version with its defaults, and for no other run", async (t) => {
  Object.assign(globalThis, { document: { documentElement: { dataset: { recordings: "a/b?seed=1&v=1 a/c?seed=1&v=3" } } } });
  t.mock.method(globalThis, "fetch", async () => new Response("frames"));
  for (const link of ["", "a/c", "a/b?seed=1", "a/b?seed=1&v=2", "a/c?seed=1&v=3", "a/c?seed=1&v=12"]) {
    assert.ok(await recordingOf(link), link);
  }
  for (const link of ["a/d", "a/c?seed=1", "a/c?seed=1&v=2", "a/b?seed=2&v=1", "a/b?n=9&seed=1&v=1", "a/b?seed=1&v=1&do="]) {
    assert.equal(await recordingOf(link), null, link);
  }
});
