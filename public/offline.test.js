import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { runInNewContext } from "node:vm";
import * as stall from "./stall.js";

const origin = "https://example.org";
const broken = () => Promise.reject(new Error("the disk is full"));
const working = async () => new Response("from the network");
const turn = () => new Promise((resolve) => setImmediate(resolve));

/** Starts the service worker, and returns its listeners. @param {object} caches @param {(request: any, options: any) => Promise<Response>} fetch */
function start(caches, fetch) {
  globalThis.fetch = fetch;
  const /** @type {Record<string, (event: object) => void>} */ listeners = {};
  const addEventListener = (/** @type {string} */ name, /** @type {(event: object) => void} */ listener) => (listeners[name] = listener);
  const scope = { addEventListener, caches, fetch, URL, AbortController, setTimeout, clearTimeout, ...stall, location: { origin } };
  runInNewContext(readFileSync(new URL("offline.js", import.meta.url), "utf8").replace(/^import .*/m, ""), scope);
  return listeners;
}

/**
 * What the service worker answers for an address.
 * @param {object} caches @param {string} path @param {(request: any, options: any) => Promise<Response>} fetch
 */
async function answerTo(caches, path, fetch = working) {
  const listeners = start(caches, fetch);
  const response = await new Promise((respondWith) =>
    listeners.fetch({ request: { method: "GET", url: origin + path }, respondWith, waitUntil: (/** @type {Promise<void>} */ work) => work.catch(() => {}) }),
  );
  return response.text();
}

test("where the browser's store is broken or full, the network answers", async () => {
  for (const caches of [{ open: broken }, { open: async () => ({ match: broken, put: broken }) }]) {
    for (const path of ["/", "/v-0123456789ab/boot.js"]) assert.equal(await answerTo(caches, path), "from the network");
  }
});

test("a download that stalls is ended", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let ended = false;
  answerTo({ open: broken }, "/v-0123456789ab/page-own.wasm", async (_, options) => {
    options?.signal.addEventListener("abort", () => (ended = true));
    return new Response(new ReadableStream());
  });
  await turn();
  t.mock.timers.tick(30_000);
  await turn();
  assert.ok(!ended, "the browser may have been frozen");
  t.mock.timers.tick(15_000);
  await turn();
  assert.ok(ended);
});

test("a page that comes in place of a program is not kept, and a program with a page's type is", async () => {
  let kept = false;
  const caches = { open: async () => ({ match() {}, put: () => (kept = true) }) };
  for (const body of ["\n<h1>Log in", "\0asm"]) {
    await answerTo(caches, "/v-0123456789ab/page-own.wasm", async () => new Response(body, { headers: { "content-type": "text/html" } }));
    await turn();
    assert.equal(kept, body === "\0asm");
  }
});

test("on a silent network kept pages and lessons open, and all else waits", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const caches = { open: async () => ({ match: (/** @type {string} */ url) => (url.includes("new") ? undefined : new Response("kept")) }) };
  const wanted = { "/?lang=zh": "kept", "/embed.html": "kept", "/lessons/en/rpc-call.md": "kept", "/new.html": "late", "/oembed?url=a": "late" };
  for (const [path, text] of Object.entries(wanted)) {
    const answer = answerTo(caches, path, () => new Promise((resolve) => setTimeout(() => resolve(new Response("late")), 10_000)));
    t.mock.timers.tick(5000);
    await turn();
    t.mock.timers.tick(5000);
    assert.equal(await answer, text, path);
  }
});

test("a kept page opens while its host is down, but not when the host refuses it", async () => {
  const caches = { open: async () => ({ match: () => new Response("kept") }) };
  for (const status of [403, 404, 503]) {
    assert.equal(await answerTo(caches, "/", async () => new Response("error", { status })), status === 503 ? "kept" : "error");
  }
});

test("a login page replaces no kept page of the site, lesson or script", async () => {
  const kept = { "/": '<script src="v-0123456789ab/boot.js">', "/lessons/en/rpc-call.md": "# A call", "/grapevine-element.js": "0", "/course.html": "<h1>Week 9" };
  const /** @type {string[]} */ replaced = [];
  for (const [path, text] of Object.entries(kept)) {
    const caches = { open: async () => ({ match: () => new Response(text), put: () => replaced.push(path) }) };
    assert.equal(await answerTo(caches, path, async () => new Response("<h1>Log in", { headers: { "content-type": "text/html" } })), "<h1>Log in");
    await turn();
  }
  assert.deepEqual(replaced, ["/course.html"]); // nothing tells a login page from its next edition
});

test("the version before stays whole if the host fails while the next is being kept", async () => {
  const [old, next] = ["v-0123456789ab/", "v-ba9876543210/"];
  for (const failing of ["page-own.wasm", "embed.html", "nothing"]) {
    const /** @type {string[]} */ deleted = [];
    const cache = { match() {}, put() {}, keys: () => [{ url: `/${old}page-own.wasm` }, { url: "/embed.html" }], delete: (/** @type {string} */ url) => deleted.push(url) };
    const { message } = start({ open: async () => cache }, async (url) => new Response(next, { status: url.endsWith(failing) ? 503 : 200 }));
    await new Promise((waitUntil) => message({ data: ["/", `/${next}boot.js`], waitUntil }));
    assert.deepEqual(deleted, failing === "nothing" ? [`/${old}page-own.wasm`] : [], failing);
  }
});

test("a page is kept without the host's blocked analytics, but not without a file of its own", async () => {
  const folder = "/v-0123456789ab/";
  for (const blocked of ["/stats.js", `${folder}boot.js`]) {
    const /** @type {string[]} */ kept = [];
    const cache = { match() {}, keys: () => [], put: (/** @type {string} */ url) => kept.push(url) };
    const { message } = start({ open: async () => cache }, async (url) => (url === blocked ? Promise.reject(new TypeError("blocked")) : new Response(folder)));
    await new Promise((waitUntil) => message({ data: ["/", `${folder}boot.js`, "/stats.js"], waitUntil }));
    assert.equal(kept.includes("/"), blocked === "/stats.js", blocked);
  }
});
