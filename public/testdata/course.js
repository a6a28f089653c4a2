// A course by cmi5 and a browser, for the tests of an attempt.

import { Attempt } from "../attempt.js";
import { openRecords } from "../cmi5.js";

/** A record store that refuses statements which it has and merges the state, and a browser that has kept nothing. */
export function course() {
  const store = {
    /** @type {Record<string, string>} */ documents: {},
    /** What the next visit finds. */
    standing: async () => (await launch())?.saved,
    /** @type {any[]} */ statements: [],
    /** What becomes of statements, before they are taken and after: false loses them, or the answer. */
    before: async () => true,
    after: async () => true,
    /** Whether a statement is against its rules. @type {(verb: string) => boolean} */
    forbids: () => false,
    reads: true,
    /** Its status when it does not read. */
    refusal: 503,
    /** Its receipt for the state waits for this. */
    saving: async () => {},
    /** @type {Record<string, () => unknown>} the window's */ listeners: {},
    verbs: () => store.statements.map(({ verb }) => verb.display.en).join(" "),
  };
  /** @param {string} address @param {RequestInit} init */
  async function fetch(address, { method, body }) {
    const bare = (/** @type {number} */ status) => new Response(null, { status });
    if (address === "token") return Response.json({ "auth-token": "t" });
    if (address.includes("LaunchData")) return Response.json({ launchMode: "Normal", contextTemplate: {} });
    if (address.includes("profile")) return bare(204);
    const [, id] = /stateId=(\w+)/.exec(address) ?? [];
    if (id) {
      const had = store.documents[id];
      if (!method) return !store.reads ? bare(store.refusal) : had ? new Response(had) : bare(404);
      store.documents[id] = method === "PUT" ? String(body) : JSON.stringify({ ...JSON.parse(had ?? "{}"), ...JSON.parse(String(body)) });
      await store.saving();
      return bare(204);
    }
    if (!method) return Response.json({ statements: store.statements }); // it knows no filters
    const /** @type {any[]} */ all = JSON.parse(String(body));
    if (!(await store.before())) return bare(503);
    if (all.some(({ id }) => store.statements.some((had) => had.id === id))) return bare(409);
    if (all.some(({ verb }) => store.forbids(verb.display.en))) return bare(403);
    store.statements.push(...all);
    return bare((await store.after()) ? 200 : 504);
  }
  const kept = new Map();
  const history = { state: null, replaceState: (/** @type {any} */ state) => (history.state = state) };
  const globals = {
    fetch,
    history,
    localStorage: { getItem: kept.get.bind(kept), setItem: kept.set.bind(kept), removeItem: kept.delete.bind(kept) },
    location: new URL("https://course.example/launch.html"),
    addEventListener: (/** @type {string} */ event, /** @type {() => unknown} */ listener) => (store.listeners[event] = listener),
    document: { title: "", documentElement: { lang: "en" } },
    BroadcastChannel: class {
      postMessage() {}
    },
  };
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
  return store;
}

export const launch = (registration = "r") => openRecords(new URLSearchParams({ endpoint: "store", fetch: "token", actor: "{}", registration, activityId: "urn:a" }));

/** A store so slow that the page is gone before it replies. */
export const never = () => new Promise(() => {});

/** A visit to a lesson whose right choices are 2 and 1. @param {import("../cmi5.js").Records | null} records null after a reload: the token is spent */
export async function visit(records, graded = true, onovertaken = () => {}) {
  const attempt = new Attempt({ platform: null, records, registration: records?.registration ?? "r" }, { run: "gossip/rumor", right: "21", graded, pass: 0.6 }, "a", { onstatement() {}, onreport() {}, onovertaken });
  await attempt.begin();
  await attempt.report();
  return attempt;
}

/** @param {Attempt} attempt @param {number} question @param {number} number */
export const answer = (attempt, question, number) => attempt.answer({ question, number, text: "", choice: "", right: true });
