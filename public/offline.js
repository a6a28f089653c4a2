// The site's service worker: lets the pages work without a network.
//
// What a page runs lies in its version's folder, v-HASH/, and a file there never
// changes: once kept, it is not asked for again. For all else the network has the
// first word, past the browser's own cache, which holds on to old pages for days.
//
// A page is kept when it has said that it runs, and only together with all that it
// runs. Until then the version before stays whole, and is what opens offline.

import { readsAsPage, request, unlessStalled } from "./stall.js";

const scope = /** @type {any} */ (globalThis);
const cacheName = "grapevine";
const silenceMillis = 5000; // without an answer, before a kept page or lesson is shown

scope.addEventListener("install", () => scope.skipWaiting());
scope.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(scope.clients.claim()));

let keeping = Promise.resolve();
scope.addEventListener("message", (/** @type {any} */ event) => {
  // One after another. What fails (the network went away) is told again by the next visit.
  keeping = keeping.then(() => keep(event.data)).catch(() => {});
  event.waitUntil(keeping);
});

scope.addEventListener("fetch", (/** @type {any} */ event) => {
  const url = new URL(event.request.url);
  if (event.request.method !== "GET" || url.origin !== location.origin) return;
  event.respondWith(folderOf(url.href) ? fromVersion(event) : fromSite(event));
});

/** The version's folder that an address lies in, or that a page names; "" if there is none. @param {string} text */
const folderOf = (text) => /\bv-[0-9a-f]{12}\//.exec(text)?.[0] ?? "";

/** @param {Response} response */
const isPage = (response) => response.headers.get("content-type")?.startsWith("text/html");

/** @param {Response} response */
const isDown = (response) => response.status >= 500;

/**
 * A page that comes for a lesson, a script or a version's file is a host's fallback or a proxy's.
 * The type alone does not tell: some hosts give it to every file that they do not know.
 * @param {string} url @param {Response} response
 */
async function isFile(url, response) {
  const wantsNoPage = folderOf(url) || /\.(md|js)$/.test(url);
  return response.ok && !(wantsNoPage && isPage(response) && readsAsPage(await response.clone().text()));
}

/** What is kept of an address. A store that is damaged, or on a full disk, has nothing. @param {string} url */
const keptOf = (url) => caches.open(cacheName).then((cache) => cache.match(url)).catch(() => undefined);

/** @param {string} url @param {Response} response */
const put = async (url, response) => (await caches.open(cacheName)).put(url, response);

/**
 * Fetches a file, and ends the download if it stalls. This worker outlives a reload, and
 * Chromium has every new request for the file wait for the download that is under way.
 * @param {Request | string} address @param {RequestInit} [options]
 */
async function download(address, options) {
  const stop = new AbortController();
  const response = await request(address, options, stop);
  const reader = response.clone().body?.getReader();
  const watch = async () => {
    while (reader && !(await unlessStalled(reader.read())).done);
  };
  watch().catch(() => stop.abort());
  return response;
}

/** @param {any} event */
async function fromVersion(event) {
  const kept = await keptOf(event.request.url);
  if (kept) return kept;
  const response = await download(event.request);
  const copy = response.clone();
  event.waitUntil(isFile(event.request.url, copy).then((is) => (is ? put(event.request.url, copy) : undefined)));
  return response;
}

/** @param {any} event */
async function fromSite(event) {
  const [address] = event.request.url.split(/[?#]/); // language and theme make no other page
  const answer = fromNetwork(event, address);
  // A lesson that is asked for anew must be the latest: marks go by it.
  const isLesson = address.endsWith(".md") && event.request.cache !== "no-cache";
  if (!isLesson && !/(\/|\.html)$/.test(address)) return answer;
  event.waitUntil(answer);
  const unlessDown = async (/** @type {Response} */ response) => (isDown(response) && (await keptOf(address))) || response;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => keptOf(address).then((kept) => kept && resolve(kept)), silenceMillis);
    answer.then(unlessDown).then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** The network's answer; what is kept, if it fails. @param {any} event @param {string} address */
async function fromNetwork(event, address) {
  try {
    const get = address.endsWith(".md") ? download : fetch; // other answers may take their time: a run at the edge, say
    const response = await get(event.request, { cache: "no-cache" });
    if (response.ok) event.waitUntil(putUnlessVersioned(address, response.clone()));
    return response;
  } catch (error) {
    const kept = await keptOf(address);
    if (kept) return kept;
    throw error;
  }
}

/** @param {string} address @param {Response} response */
async function putUnlessVersioned(address, response) {
  if (isPage(response)) {
    if (folderOf(await response.clone().text())) return; // it has yet to say that it runs
    const kept = await keptOf(address);
    if (kept && folderOf(await kept.text())) return; // a login page, say, in the place of one that has run
  }
  if (await isFile(address, response)) await put(address, response);
}

/**
 * Keeps a page that runs, with all that it has loaded.
 * @param {string[]} told the page's address, and those of what it has loaded
 */
async function keep([page, ...loaded]) {
  const cache = await caches.open(cacheName);
  const mine = loaded.find(folderOf);
  if (!mine) return; // a page older than the folders: its next visit brings a newer one
  const folder = folderOf(mine);
  // The page runs without what lies outside its folder: a host's analytics, say, which an extension blocks.
  await Promise.all(loaded.map((url) => (folderOf(url) ? take(cache, url) : take(cache, url).catch(() => false))));
  const before = await cache.match(page);
  if (before && folderOf(await before.text()) === folder) return;

  // Another version than the one that is kept. What was kept of that, this one shall
  // have too: whoever opened the labs of two programs can open both.
  const kept = (await cache.keys()).map(({ url }) => url);
  const files = kept.filter((url) => /\.(js|css|wasm|gz|cbor)$/.test(url) && !url.includes(folder));
  const base = mine.slice(0, mine.indexOf(folder) + folder.length);
  const renewed = await Promise.all(files.map((url) => take(cache, base + url.split("/").pop())));

  const pages = [...new Set([page, ...kept.filter((url) => /(\/|\.html)$/.test(url))])];
  const fresh = await Promise.all(pages.map((url) => download(url, { cache: "no-cache" })));
  if (fresh.some(isDown)) return;
  if (folderOf(await fresh[0].clone().text()) !== folder) return; // the site has moved on: so will the next visit
  await Promise.all(pages.map((url, i) => (fresh[i].ok ? cache.put(url, fresh[i]) : cache.delete(url))));
  await Promise.all(files.map((url, i) => (renewed[i] || folderOf(url)) && cache.delete(url)));
}

/** Keeps a file if it is not kept yet, and says whether there is such a file. @param {Cache} cache @param {string} url */
async function take(cache, url) {
  if (await cache.match(url)) return true;
  const response = await download(url, { cache: folderOf(url) ? "force-cache" : "no-cache" });
  if (isDown(response) && folderOf(url)) throw new Error(url); // it may well exist: the version before stays
  if (!(await isFile(url, response))) return false;
  await cache.put(url, response);
  return true;
}
