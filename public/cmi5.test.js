import assert from "node:assert/strict";
import test from "node:test";
import { openRecords } from "./cmi5.js";
import { answer, course, launch, visit } from "./testdata/course.js";

test("a visit reads its own session and the latest answers, whatever the browser has kept", async (t) => {
  let visits = 0;
  const kept = new Map();
  /** A store whose documents a browser keeps, as it does those with a date and no more. @param {string} address @param {RequestInit} init */
  const store = async (address, { method, cache }) => {
    if (method === "POST") return Response.json({ "auth-token": `token ${++visits}` });
    const now = address.includes("LaunchData") ? JSON.stringify({ contextTemplate: { visit: visits } }) : JSON.stringify({ 1: visits });
    if (!kept.has(address) || cache === "no-store") kept.set(address, now);
    return new Response(kept.get(address));
  };
  t.mock.method(globalThis, "fetch", store);
  const query = new URLSearchParams({ endpoint: "xapi", fetch: "token", actor: "{}", registration: "r", activityId: "a" });
  await openRecords(query);
  const second = await openRecords(query);
  assert.deepEqual([second?.context, second?.saved], [{ visit: 2 }, "2"]);
});

test("a run that ends while the learner leaves does not hold the learner back", async () => {
  const store = course();
  const attempt = await visit(await launch());
  await answer(attempt, 1, 2);
  const [left] = await Promise.all([attempt.leave(), attempt.finish()]);
  assert.deepEqual([left, store.verbs()], [true, "initialized answered terminated"]);
});

test("a store that is silent is given up, so that the lesson opens", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const query = new URLSearchParams({ endpoint: "xapi", fetch: "token", actor: "{}", registration: "r", activityId: "a" });
  for (const silent of ["token", "xapi"]) {
    globalThis.fetch = async (address) => (String(address).startsWith(silent) ? new Promise(() => {}) : Response.json({ "auth-token": "t" }));
    const opened = openRecords(query);
    await new Promise((resolve) => setImmediate(resolve));
    t.mock.timers.tick(15_000);
    t.mock.timers.tick(15_000);
    await assert.rejects(opened, /stalled/);
  }
});

test("so is one that stalls in the middle of an answer", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const query = new URLSearchParams({ endpoint: "xapi", fetch: "token", actor: "{}", registration: "r", activityId: "a" });
  for (const stalls of ["token", "LaunchData", "answers"]) {
    globalThis.fetch = async (address) => (String(address).endsWith(stalls) ? new Response(new ReadableStream()) : Response.json({ "auth-token": "t" }));
    const opened = openRecords(query);
    await new Promise((resolve) => setImmediate(resolve));
    t.mock.timers.tick(15_000);
    t.mock.timers.tick(15_000);
    await assert.rejects(opened, /stalled/);
  }
});

test("a login page is no receipt", async () => {
  const store = course();
  const records = await launch();
  const working = fetch;
  globalThis.fetch = async () => new Response("<h1>Log in", { headers: { "content-type": "text/html" } });
  assert.deepEqual([await records?.save("21"), await records?.send({ id: "a", verb: { display: { en: "passed" } } })], [false, false]);
  globalThis.fetch = working;
  assert.deepEqual([await records?.save("21"), await records?.send(), await records?.latest(), store.verbs()], [true, true, "21", "passed"]);
});
