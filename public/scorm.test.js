import assert from "node:assert/strict";
import test from "node:test";
import { Attempt } from "./attempt.js";
import { findPlatform } from "./scorm.js";
import { answer, course, never } from "./testdata/course.js";

test.beforeEach(() => void course());

/** A platform of SCORM 1.2 that holds these values. @param {Record<string, string>} held @param {string | null} none its word for any other */
async function platformWith(held, none = "") {
  const API = {
    LMSInitialize: () => "true",
    LMSCommit: () => "true",
    LMSFinish: () => "true",
    LMSGetValue: (/** @type {string} */ name) => held[name] ?? none,
    LMSSetValue: (/** @type {string} */ name, /** @type {string} */ value) => ((held[name] = value), "true"),
  };
  Object.assign(globalThis, { API, window: globalThis, parent: globalThis, document: { documentElement: {} } });
  const platform = await findPlatform("1.2");
  assert.ok(platform);
  return platform;
}

test("who only looks at a lesson again keeps the mark", async () => {
  const held = { "cmi.core.lesson_mode": "review", "cmi.core.lesson_status": "passed" };
  const platform = await platformWith(held);
  assert.ok(platform.report("", { done: false }));
  platform.close("");
  assert.equal(held["cmi.core.lesson_status"], "passed");
});

test("what is answered in a review is handed in", async () => {
  const held = { "cmi.core.lesson_mode": "review", "cmi.core.lesson_status": "failed", "cmi.suspend_data": "1" };
  (await platformWith(held)).report("12 done", { done: true, score: 1, passed: true });
  assert.equal(held["cmi.core.lesson_status"], "passed");
});

test("a mark stays where the platform has dropped the answers to it", async () => {
  for (const none of ["", null]) {
    const held = { "cmi.core.lesson_status": "passed" };
    (await platformWith(held, none)).close("");
    assert.equal(held["cmi.core.lesson_status"], "passed");
  }
});

test("a platform's page that Back or Forward has taken from the cache is fetched anew, and told nothing", async () => {
  for (const [type, transferSize, expected] of [["back_forward", 0, "reload"], ["back_forward", 900, "begin"], ["navigate", 0, "begin"], ["reload", 0, "begin"]]) {
    const /** @type {string[]} */ done = [];
    const around = {
      API: { LMSInitialize: () => (done.push("begin"), "true") },
      document: {},
      performance: { getEntriesByType: () => [{ type, transferSize }] },
      location: { reload: () => done.push("reload") },
    };
    Object.assign(globalThis, { API: undefined, window: globalThis, parent: around });
    await findPlatform("1.2");
    assert.deepEqual(done, [expected], `${type}, ${transferSize} bytes`);
  }
});

test("a platform's page is reloaded only when it is back from the browser's memory, too", async () => {
  let back = false;
  const reloaded = new Promise((resolve) => {
    const around = { API: { LMSInitialize: () => "true" }, document: {}, performance: { getEntriesByType: () => [] }, location: { reload: () => resolve(back) } };
    Object.assign(globalThis, { API: undefined, window: globalThis, parent: around });
  });
  (await findPlatform("1.2"))?.reopen();
  back = true; // in Firefox, after its frames
  assert.equal(await reloaded, true);
});

test("a window that a page from the cache has opened changes no mark by looking", async (t) => {
  const /** @type {Record<string, string>} */ told = {};
  const API = { LMSInitialize: () => "true", LMSGetValue: () => "", LMSSetValue: (/** @type {string} */ name, /** @type {string} */ value) => (told[name] = value) };
  const opener = { API, document: {}, performance: { getEntriesByType: () => [{ type: "back_forward", transferSize: 0 }] } };
  Object.assign(globalThis, { API: undefined, window: globalThis, parent: globalThis, opener });
  t.after(() => Object.assign(globalThis, { opener: undefined }));
  const platform = await findPlatform("1.2");
  platform?.report("", { done: false });
  assert.deepEqual({ ...told }, {});
  platform?.report("2", { done: false });
  assert.equal(told["cmi.suspend_data"], "2");
});

test("the score and the answers come before the status, at which some platforms take the mark", async () => {
  const expected = {
    "1.2": ["cmi.core.score.raw", "cmi.suspend_data", "cmi.core.lesson_status"],
    2004: ["cmi.score.raw", "cmi.score.scaled", "cmi.suspend_data", "cmi.success_status", "cmi.completion_status"],
  };
  for (const [version, order] of Object.entries(expected)) {
    const /** @type {string[]} */ names = [];
    const [begin, hear] = [() => "true", (/** @type {string} */ name) => (names.push(name), "true")];
    const around = { API: { LMSInitialize: begin, LMSSetValue: hear }, API_1484_11: { Initialize: begin, SetValue: hear }, document: {}, performance };
    Object.assign(globalThis, { API: undefined, window: globalThis, parent: around });
    (await findPlatform(version))?.report("21 done", { done: true, score: 1, passed: true });
    assert.deepEqual(names.filter((name) => order.includes(name)), order);
  }
});

test("answers are listed where the platform does not count them", async () => {
  const /** @type {Record<string, string>} */ held = {};
  (await platformWith(held)).report("01", { done: false }, { question: 2, number: 1, text: "", choice: "", right: true });
  assert.equal(held["cmi.interactions.1.id"], "question-2");
});

test("a platform that has lost its network is not believed, and one that needed none is", async () => {
  for (const onLine of [true, false]) {
    const value = { onLine };
    Object.defineProperty(globalThis, "navigator", { value, configurable: true });
    const platform = await platformWith({});
    value.onLine = false;
    assert.equal(platform.report("2", { done: false }), !onLine);
    value.onLine = true;
    assert.ok(platform.report("2", { done: false }));
  }
});

/** A visit by a browser that takes itself for online, to a platform that says "true" and has nothing. @param {() => Promise<unknown>} server */
async function visitAt(server, graded = true) {
  for (const [name, value] of Object.entries({ fetch: server, navigator: { onLine: true } })) Object.defineProperty(globalThis, name, { value, configurable: true });
  const /** @type {boolean[]} */ reports = [];
  const events = { onstatement() {}, onreport: (/** @type {boolean} */ taken) => reports.push(taken), onovertaken() {} };
  return { attempt: new Attempt({ platform: await platformWith({}), records: null }, { run: "gossip/rumor", right: "21", graded, pass: 0.6 }, "a", events), reports };
}

/** The answers with which the next visit begins. */
const kept = async () => (await visitAt(never)).attempt.standing.answers;

const loginPage = async () => new Response(null, { headers: { "content-type": "text/html" } });

/** No reply, a login page, a gateway's, a redirect to the login, and two refusals. */
const failures = [() => Promise.reject(new TypeError("no route")), loginPage, ...[502, 0, 401, 403].map((status) => async () => ({ status }))];

test("answers are kept while the platform's server cannot be reached, or has logged the learner out", async () => {
  for (const failure of failures) {
    course();
    let /** @type {() => Promise<unknown>} */ server = async () => ({ status: 200 });
    const { attempt, reports } = await visitAt(() => server());
    server = failure;
    await answer(attempt, 1, 2);
    await answer(attempt, 2, 1);
    assert.deepEqual(reports, [true, false, false, false]);
    server = async () => ({ status: 405 }); // any word of its own will do
    const handingIn = attempt.report();
    assert.equal(localStorage.getItem(attempt.storedAs), "21");
    await handingIn;
    assert.deepEqual([reports.at(-1), await kept()], [true, ""]);
  }
});

test("a server that has turned the question down from the start is no cause for alarm, until it has once answered it", async () => {
  for (const failure of failures) {
    course();
    let /** @type {() => Promise<unknown>} */ server = failure;
    const { attempt, reports } = await visitAt(() => server(), false); // in practice one may answer again
    await answer(attempt, 1, 2);
    assert.deepEqual([reports, localStorage.getItem(attempt.storedAs) ?? ""], [[true, true], ""]);
    server = async () => ({ status: 200 });
    await answer(attempt, 2, 1);
    server = failure;
    await answer(attempt, 2, 2);
    assert.equal(reports.at(-1), false);
  }
});

test("a logout is noticed whether it shows in the page or in the script", async () => {
  const ownPage = () => new Response('<html data-marks="graded">', { headers: { "content-type": "text/html" } });
  const script = () => new Response();
  // What comes for page and script, before and after the logout.
  const hosts = {
    "scripts are public": [[ownPage, script], [loginPage, script]],
    "all has a page's type": [[ownPage, ownPage], [loginPage, loginPage]],
    "all has a page's type, and it redirects": [[ownPage, ownPage], [() => ({ status: 0 }), ownPage]],
    "a service worker has the page": [[ownPage, script], [ownPage, loginPage]],
    "the page needs a token in its address": [[loginPage, script], [loginPage, loginPage]],
  };
  for (const [host, [before, after]] of Object.entries(hosts)) {
    course();
    let replies = before;
    const { attempt, reports } = await visitAt(async (url = "") => replies[url.includes(".js") ? 1 : 0]());
    await answer(attempt, 1, 2);
    replies = after;
    await answer(attempt, 2, 1);
    assert.deepEqual([reports, await kept()], [[true, true, true, false], "21"], host);
  }
});

test("a silent server is given up, but not once the window has closed", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  for (const closes of [false, true]) {
    course();
    const { attempt } = await visitAt(never);
    answer(attempt, 1, 2);
    await new Promise(setImmediate);
    if (closes) attempt.close();
    t.mock.timers.tick(3000);
    assert.equal(await kept(), closes ? "" : "2");
  }
});
