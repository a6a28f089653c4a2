// Reports to a learning record store (LRS) by cmi5: the platform names the store, the
// learner and the lesson in the address that it opens, and gives a token for one session.
//
// A lesson may be open on two devices. So its state is a JSON document with a key for each
// answer, {"1": 2, "3": 1, "done": true}, and only what is new is sent, by POST, which stores
// merge. ETags would not do: some stores ignore them, and some platforms do not pass them on.
// A page that closes has no time to read what other devices have sent. So it sends an answer
// that counts under another key, "late 3", which is read only where there is no "3".

import { unlessStalled, watched } from "./stall.js";
import { readStanding, withAnswer, writeStanding } from "./standing.js";

const late = "late ";
/** What a store says to a statement that is against its rules, or that it has already. */
const refusals = [400, 403, 409];
const wanted = ["endpoint", "fetch", "actor", "registration", "activityId"];

/** @typedef {Exclude<Awaited<ReturnType<typeof openRecords>>, null>} Records */

/** @param {string} standing @returns {[string, number | boolean][]} the keys and values of its document */
function entriesOf(standing) {
  const { answers, done } = readStanding(standing);
  return Object.entries({ ...Object.fromEntries([...answers].map((digit, at) => [at + 1, Number(digit)])), done }).filter(([, value]) => value);
}

/** @param {Record<string, any>} document */
function standingOf(document) {
  const questions = Object.keys(document).map((key) => Number(key.replace(late, ""))).filter((question) => question > 0);
  const answers = questions.reduce((all, question) => withAnswer(all, question, document[question] ?? document[late + question]), "");
  return writeStanding({ answers, done: document.done === true });
}

/** @param {URLSearchParams} query the page's own; null if it is no launch by cmi5 */
export async function openRecords(query) {
  const [endpoint, tokens, agent, registration, activity] = wanted.map((name) => query.get(name));
  if (!endpoint || !tokens || !agent || !registration || !activity) return null;

  const token = await unlessStalled(fetch(tokens, { method: "POST" }).then((response) => response.json()));
  if (!token["auth-token"]) throw new Error(`cmi5: no token: ${token["error-text"]}`);
  const headers = {
    Authorization: `Basic ${token["auth-token"]}`,
    "Content-Type": "application/json",
    "X-Experience-API-Version": "1.0.3",
  };
  /** @param {string} resource @param {Record<string, string>} [parameters] @param {RequestInit} [init] */
  const ask = (resource, parameters = {}, init) =>
    // What is sent while the page closes arrives all the same. Every visit asks for the same
    // addresses, and a browser would answer with what the last one got.
    unlessStalled(fetch(`${endpoint.replace(/\/$/, "")}/${resource}?${new URLSearchParams(parameters)}`, { headers, keepalive: true, cache: "no-store", ...init }));
  /** @param {string} resource @param {Record<string, string>} parameters @param {object} content */
  async function handIn(resource, parameters, content) {
    const response = await ask(resource, parameters, { method: "POST", body: JSON.stringify(content) });
    if (response.ok) await watched(response).text(); // a login page is no receipt
    return response;
  }
  /** @param {string} stateId */
  const state = (stateId) => ({ activityId: activity, agent, registration, stateId });

  const launched = await ask("activities/state", state("LMS.LaunchData"));
  if (!launched.ok) throw new Error(`cmi5: no launch data: ${launched.status}`);
  const data = await unlessStalled(launched.json());
  const preferences = await ask("agents/profile", { agent, profileId: "cmi5LearnerPreferences" });
  const { languagePreference = "" } = preferences.ok ? await unlessStalled(preferences.json()).catch(() => ({})) : {};

  /** A document of the state, "" if there is none. @param {string} stateId */
  async function read(stateId) {
    const response = await ask("activities/state", state(stateId));
    if (response.status >= 500 || response.status === 429) throw new Error(`cmi5: the earlier answers cannot be read: ${response.status}`);
    return response.ok ? unlessStalled(response.text()) : "";
  }
  const latest = async () => standingOf(JSON.parse((await read("answers")) || "{}") ?? {});
  let sent = await latest();
  const saved = sent || (await read("standing")); // where older packages keep it, as text

  /** @param {string} standing @param {string} [prefix] of its keys */
  async function merge(standing, prefix = "") {
    const had = new Map(entriesOf(sent));
    const news = entriesOf(standing).filter(([key, value]) => had.get(key) !== value).map(([key, value]) => [prefix + key, value]);
    if (news.length === 0) return true;
    const { ok } = await handIn("activities/state", state("answers"), Object.fromEntries(news));
    if (ok) sent = standing;
    return ok;
  }

  /** Whether the store has heard this of the lesson. Some let no lesson read statements. @param {string} name of a verb */
  const hasHeard = async (name) => {
    const verb = `http://adlnet.gov/expapi/verbs/${name}`;
    const found = ask("statements", { agent, activity, registration, verb, limit: "1" }).then((response) => unlessStalled(response.json()));
    // A store that ignores a filter must not cost anybody the mark.
    const fits = (/** @type {any} */ said) => said.verb.id === verb && said.object.id === activity && said.context.registration === registration;
    return found.then(({ statements }) => statements.some(fits)).catch(() => false);
  };

  /** Returns those that the store has not taken. @param {object[]} statements @returns {Promise<object[]>} */
  async function post(statements) {
    if (statements.length === 0) return [];
    const response = await handIn("statements", {}, statements).catch(() => null);
    if (!response || !refusals.includes(response.status)) return response?.ok ? [] : statements;
    if (statements.length === 1) return response.status === 409 ? [] : statements; // it has that one, whose receipt was lost
    // It refuses all for the sake of one, which must not hold up the mark.
    const left = [];
    for (const statement of statements) left.push(...(await post([statement])));
    return left;
  }

  const /** @type {object[]} */ unsent = [];
  let /** @type {Promise<unknown>} */ sending = Promise.resolve();
  let saving = Promise.resolve(true);
  return {
    actor: JSON.parse(agent),
    activity,
    registration,
    context: data.contextTemplate,
    masteryScore: /** @type {number | undefined} */ (data.masteryScore ?? undefined),
    /** Whoever looks around, or comes back to what is done, is not judged. */
    counts: data.launchMode === "Normal",
    returnURL: /^https?:/.test(data.returnURL) ? String(data.returnURL) : "",
    language: String(languagePreference).split(",").map((tag) => tag.trim().slice(0, 2)).find((tag) => tag === "en" || tag === "zh"),
    saved,
    /** How it stands in the store now, with what other devices have handed in. */
    latest,
    /** What the store has of that which may be said only once in a registration. */
    async heard() {
      const [completed, passed] = await Promise.all([hasHeard("completed"), hasHeard("passed")]);
      return { completed, passed };
    },
    /** Says whether the store has taken them, and all before. What it has not goes with the next ones. @param {object[]} statements */
    async send(...statements) {
      // They wait for no earlier ones: the page may be closing.
      const posted = post([...unsent.splice(0), ...statements]).then((left) => unsent.push(...left));
      await (sending = Promise.all([sending, posted]));
      return unsent.length === 0;
    },
    /** @param {string} standing for the next visit */
    save(standing) {
      // One after the other: of two answers to a question the store keeps what comes last.
      return (saving = saving.then(() => merge(standing)).catch(() => false));
    },
    /** Waits for no earlier one, as the page closes. @param {string} answers @param {boolean} graded */
    saveNow: (answers, graded) => merge(answers, graded ? late : "").catch(() => false),
  };
}
