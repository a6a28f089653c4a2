// A mark by SCORM over several visits, from pages of the platform that are older or newer than it.

import assert from "node:assert/strict";
import test from "node:test";
import { Attempt } from "./attempt.js";
import { findPlatform } from "./scorm.js";
import { answer, course } from "./testdata/course.js";

let /** @type {Record<string, string>} what the platform's server has */ server;
let clock = 0;

test.beforeEach((t) => {
  course();
  server = {};
  /** @type {import("node:test").TestContext} */ (t).mock.method(Date, "now", () => ++clock);
  Object.defineProperty(globalThis, "navigator", { value: { onLine: true }, configurable: true });
  Object.assign(globalThis, { fetch: async () => ({ status: 200 }) });
});

const mark = () => ["suspend_data", "completion_status", "success_status", "score.raw"].map((name) => server[`cmi.${name}`]).join();
const passed = "21 done,completed,passed,100";

/**
 * A page of a platform of SCORM 2004, with what the server has now.
 * @param {{ whole?: boolean, again?: boolean }} how it commits all that it holds, not only what was set; its object can begin again
 */
function page({ whole = false, again = false } = {}) {
  const held = { ...server };
  let /** @type {typeof held} */ news = {};
  let ended = false;
  const Commit = () => (at.sends && Object.assign(server, whole ? held : news), (news = {}), "true");
  const at = {
    held,
    sends: true,
    reloads: 0,
    closed: false,
    document: {},
    visit: { type: "navigate", transferSize: 900 },
    performance: { timeOrigin: Date.now(), getEntriesByType: () => [at.visit] },
    location: { reload: () => at.reloads++ },
    API_1484_11: {
      Initialize: () => String(!ended),
      GetLastError: () => (ended ? "123" : "0"),
      GetValue: (/** @type {string} */ name) => (ended ? "" : name === "cmi.learner_id" ? "ann" : held[name]),
      SetValue: (/** @type {string} */ name, /** @type {string} */ value) => ((held[name] = news[name] = value), "true"),
      Commit,
      Terminate: () => ((ended = !again), Commit()),
    },
  };
  return at;
}

/** The lesson in a window that this page opens. Its right choices are 2 and 1. @param {ReturnType<typeof page>} opener */
async function open(opener) {
  Object.assign(globalThis, { window: globalThis, parent: globalThis, opener });
  const platform = await findPlatform("2004");
  const /** @type {boolean[]} */ reports = [];
  const events = { onstatement() {}, onreport: (/** @type {boolean} */ taken) => reports.push(taken), onovertaken() {} };
  const attempt = new Attempt({ platform, records: null }, { run: "gossip/rumor", right: "21", graded: true, pass: 0.6 }, platform?.learner ?? "", events);
  await attempt.report();
  return { attempt, reports };
}

/** A whole visit; says which answers it began with. @param {ReturnType<typeof page>} opener @param {string} choices 0 for none */
async function visit(opener, choices = "") {
  const { attempt } = await open(opener);
  const { answers } = attempt.standing;
  for (const [at, choice] of [...choices].entries()) if (choice !== "0") await answer(attempt, at + 1, Number(choice));
  await attempt.close();
  return answers;
}

test("a page that is older than the answers, or from the cache, shows them and keeps the mark", async () => {
  for (const [first, then] of [["21", ""], ["2", "01"]]) {
    for (const cached of [false, true]) {
      server = { "cmi.suspend_data": "", "cmi.completion_status": "incomplete" };
      const old = page({ whole: true });
      await visit(page(), first);
      if (cached) Object.assign(old.performance, { timeOrigin: Date.now(), getEntriesByType: () => [{ type: "back_forward", transferSize: 0 }] });
      assert.deepEqual([await visit(old, then), mark()], [first, passed]);
    }
  }
});

test("a new attempt begins without answers, on a new page and on the same", async () => {
  const same = page({ again: true });
  await visit(same, "11");
  for (const name in same.held) delete same.held[name];
  assert.equal(await visit(same, "12"), "");
  server = {};
  assert.deepEqual([await visit(page(), "21"), mark()], ["", passed]);
});

test("a page is dated by the wall clock, though Firefox's own has stood still while the computer slept", async () => {
  const woken = () => {
    const at = page({ whole: true });
    Object.assign(at.performance, { timeOrigin: -3_600_000, timing: { navigationStart: Date.now() } });
    return at;
  };
  await visit(page(), "11");
  server = {};
  const old = woken();
  assert.deepEqual([await visit(woken(), "21"), await visit(old), mark()], ["", "21", passed]);
});

test("an old page keeps the mark where Firefox withholds its timing", async () => {
  const [old, later] = [page({ whole: true }), page()];
  for (const at of [old, later]) Object.assign(at.performance, { timing: { navigationStart: 0 } });
  await visit(later, "21");
  assert.deepEqual([await visit(old), mark()], ["21", passed]);
});

test("a new attempt on an old page is not used up by the answers of the last", async () => {
  const old = page();
  await visit(page(), "11");
  server = {};
  await visit(old);
  assert.deepEqual([await visit(page(), "21"), mark()], ["", passed]);
});

test("a lesson that was left open does not undo what another device has handed in", async () => {
  const { attempt } = await open(page());
  await answer(attempt, 1, 2);
  await visit(page(), "01");
  await attempt.report();
  await attempt.close();
  assert.equal(mark(), passed);
});

test("to open a lesson again leaves the platform's own verdict, and restores one that it lacks", async () => {
  await visit(page(), "22");
  server["cmi.success_status"] = "passed";
  await visit(page());
  assert.equal(mark(), "22 done,completed,passed,50");
  server = { "cmi.suspend_data": "21 done" };
  await visit(page());
  assert.equal(mark(), passed);
});

test("a mark whose answers the platform has dropped gives way only to one that is no worse", async () => {
  for (const [choices, expected] of [["1", "failed,50"], ["2", "failed,50"], ["12", "failed,50"], ["21", "passed,100"]]) {
    server = { "cmi.completion_status": "completed", "cmi.success_status": "failed", "cmi.score.raw": "50" };
    await visit(page(), choices);
    assert.equal(mark().replace(/.*?,/, ""), `completed,${expected}`);
  }
});

test("an attempt is suspended before anything is reported", async () => {
  const opener = page();
  Object.assign(globalThis, { window: globalThis, parent: globalThis, opener });
  await findPlatform("2004");
  assert.equal(opener.held["cmi.exit"], "suspend");
});

test("answers are kept where the page that opened the lesson is gone, or refuses them", async () => {
  for (const change of [{ closed: true }, { document: {} }, null]) {
    server = {};
    const opener = page();
    const { attempt, reports } = await open(opener);
    Object.assign(opener, { sends: false }, change);
    if (!change) opener.API_1484_11.SetValue = () => "false";
    await answer(attempt, 1, 2);
    await answer(attempt, 2, 1);
    await attempt.close();
    await visit(page());
    assert.deepEqual([reports.at(-1), mark()], [false, passed]);
  }
});

test("what the platform has is not kept for the next attempt when it stops listening", async () => {
  const opener = page();
  const { attempt } = await open(opener);
  await answer(attempt, 1, 1);
  opener.API_1484_11.Commit = () => "false";
  await attempt.finish();
  server = {};
  assert.equal(await visit(page()), "");
});

test("a window that comes to the object that it has closed shows the answers, and keeps the later ones", async () => {
  const opener = page();
  await visit(opener, "2");
  assert.equal(await visit(opener, "01"), "2");
  await visit(page());
  assert.equal(mark(), passed);
});

test("answers that only the platform's page has are handed in again", async () => {
  const opener = page({ again: true });
  const { attempt } = await open(opener);
  opener.sends = false;
  Object.assign(globalThis, { fetch: async () => ({ status: 502 }) });
  await answer(attempt, 1, 2);
  await answer(attempt, 2, 1);
  await attempt.close();
  opener.sends = true;
  await visit(opener);
  assert.equal(mark(), passed);
});

test("a frame that returns to the object that it has closed has the platform's page loaded anew, and no other does", async (t) => {
  let type = "";
  t.mock.method(performance, "getEntriesByType", () => [{ type }]);
  for (type of ["reload", "back_forward"]) {
    const [closed, begun] = [page(), page()];
    await visit(closed);
    begun.API_1484_11.Initialize = () => "false";
    for (const around of [closed, begun]) {
      Object.assign(globalThis, { parent: around, opener: undefined });
      await findPlatform("2004");
    }
    assert.deepEqual([closed.reloads, begun.reloads], [1, 0]);
  }
});

test("a session that the platform has begun is found, though to ask for the status clears no error", async () => {
  const opener = page();
  const { GetValue } = opener.API_1484_11;
  let error = "103"; // as in scorm-again
  const asked = (/** @type {string} */ name) => (name === "cmi.completion_status" || (error = "0"), GetValue(name));
  Object.assign(opener.API_1484_11, { Initialize: () => "false", GetLastError: () => error, GetValue: asked });
  await visit(opener, "21");
  assert.equal(mark(), passed);
});

test("a window tells the others only news", async (t) => {
  const { attempt } = await open(page());
  const posted = t.mock.method(/** @type {BroadcastChannel} */ (attempt.others), "postMessage");
  await answer(attempt, 1, 2);
  await attempt.finish();
  assert.deepEqual(posted.mock.calls.map((call) => call.arguments), [["2"]]);
});
