// Reports to a learning platform by SCORM, 1.2 or 2004: it offers an object to the pages
// that it opens, in a window around them or in the one that opened them.

import { lastTold } from "./told.js";

/** @typedef {import("./standing.js").Mark} Mark */
/** @typedef {import("./statements.js").Answer} Answer */

const patienceMillis = 3000;
const noReply = -1;
const redirect = 0; // a browser withholds its status
// Some servers send their login page without a redirect. Its two signs add up, since a server may show one all along.
const [otherPage, pageForScript] = [-2, -4];
/** What comes where the server is out of reach, or has logged the learner out. */
const badSigns = [noReply, redirect, otherPage, pageForScript, otherPage + pageForScript, 401, 403, 502, 503, 504];

/** @param {string} method @param {string} file "" for this page */
function ask(method, file = "") {
  // At the page's own address, a request that hangs would hold up the next visit.
  // Without keepalive, to leave the page would look like a failure.
  return fetch(`${file}?probe=${Date.now()}`, { method, cache: "no-store", redirect: "manual", keepalive: true }).catch(() => null);
}

/** The status with which the server of this page answers just now. */
async function askServer() {
  const folder = globalThis.document?.documentElement.dataset?.files ?? "";
  // GET alone will not do: a service worker may answer it without the server.
  const [head, page, script] = await Promise.all([ask("HEAD"), ask("GET"), ask("HEAD", `${folder}launch.js`)]);
  if (!head?.ok) return head?.status ?? noReply;
  let signs = 0;
  if (page?.ok && (await page.text().then((text) => !text.includes("data-marks="), () => false))) signs += otherPage;
  if (script?.ok && script.headers.get("content-type")?.includes("html")) signs += pageForScript;
  return signs || head.status;
}

/**
 * The object, once it is there: some platforms make theirs while the lesson loads already.
 * @param {string} name @returns {Promise<ReturnType<typeof find>>}
 */
async function findSoon(name) {
  const last = performance.now() + patienceMillis;
  for (;;) {
    const found = find(name);
    if (found.api || performance.now() > last || (parent === window && !window.opener)) return found;
    await new Promise((soon) => setTimeout(soon, 50));
  }
}

/**
 * The platform's API object, and the window that holds it. `around` is that window too, unless it is an opener.
 * @param {string} name @returns {{ api?: any, holder?: Window, around?: Window }}
 */
function find(name) {
  for (const first of [window, window.opener ?? window.top?.opener]) {
    for (let at = first; at; at = at.parent === at ? null : at.parent) {
      try {
        if (at[name]) return { api: at[name], holder: at, around: first === window ? at : undefined };
      } catch {
        // A window of another origin: the platform's may be further up.
      }
    }
  }
  return {};
}

/** How a window has come to its page. @param {Window} at @returns {Partial<PerformanceNavigationTiming>} */
const visitOf = (at) => at.performance.getEntriesByType("navigation")[0] ?? {};

/**
 * When a window has asked for its page, by the clock of Date. Firefox's timeOrigin is earlier by as long as the computer has slept.
 * Its navigationStart is 0 where dom.enable_performance is off.
 * @param {Window} at
 */
const openedAt = ({ performance }) => performance.timing?.navigationStart || performance.timeOrigin;

/** Whether a window still has this page. The object of one that is gone may say "true" to all, and send nothing. @param {Window} at @param {Document} page */
function shows(at, page) {
  try {
    return !at.closed && at.document === page;
  } catch {
    return false; // it has one of another origin
  }
}

/**
 * What the last visit has left on the platform's page as it closed the object, which then tells nothing more.
 * @param {any} page @returns {{ api?: unknown, learner: string, saved: string }}
 */
const leftOn = (page) => (page[Symbol.for(`grapevine ${location.pathname}`)] ??= { learner: "", saved: "" });

/** A score as platforms show it. @param {number} score */
const percent = (score) => Math.round(score * 100);

/** What 1.2 is told. */
const oldFields = {
  // One word for two things: it tells of passing only where there is a score to pass with.
  status: (/** @type {Mark} */ { done, passed }) => ({ "cmi.core.lesson_status": !done ? "incomplete" : passed === undefined ? "completed" : passed ? "passed" : "failed" }),
  score: (/** @type {number} */ score) => ({ "cmi.core.score.min": 0, "cmi.core.score.max": 100, "cmi.core.score.raw": percent(score) }),
  time: (/** @type {number} */ seconds) => ({
    "cmi.core.session_time": [3600, 60, 1].map((unit, i) => String(Math.floor(seconds / unit) % (i ? 60 : 1e4)).padStart(i ? 2 : 4, "0")).join(":"),
  }),
};

/** What 2004 is told. */
const newFields = {
  status: (/** @type {Mark} */ { done, passed }) => ({
    "cmi.success_status": passed === undefined ? "unknown" : passed ? "passed" : "failed",
    "cmi.completion_status": done ? "completed" : "incomplete",
  }),
  score: (/** @type {number} */ score) => ({ "cmi.score.min": 0, "cmi.score.max": 100, "cmi.score.raw": percent(score), "cmi.score.scaled": score }),
  time: (/** @type {number} */ seconds) => ({ "cmi.session_time": `PT${Math.floor(seconds)}S` }),
};

/**
 * The platform that has opened this page; null if none answers.
 * @param {string} version "1.2" or "2004"
 */
export async function findPlatform(version) {
  const isNew = version === "2004";
  const { api, holder = window, around = window } = version ? await findSoon(isNew ? "API_1484_11" : "API") : {};
  if (!api) return null;
  /** @param {string} name @param {(string | number)[]} values */
  const call = (name, ...values) => {
    try {
      return String(api[isNew ? name : `LMS${name}`](...values.map(String)) ?? ""); // some say null for what they do not have
    } catch {
      return "false"; // some break when their session is over
    }
  };
  /** @param {Record<string, string | number>} values */
  const set = (values) => Object.entries(values).forEach(([name, value]) => call("SetValue", name, value));
  const [core, fields] = isNew ? ["cmi", newFields] : ["cmi.core", oldFields];
  const learnerName = isNew ? "cmi.learner_id" : "cmi.core.student_id";
  // Back and Forward may bring the platform's page out of the cache, with the answers that it had
  // at first. To go on from those would erase the later ones, and the mark.
  const { type, transferSize } = visitOf(holder);
  const cached = type === "back_forward" && transferSize === 0;
  // An opener is left alone: loaded anew, it may have no object, or one without the answers yet.
  if (cached && around !== window) {
    around.location.reload();
    return null;
  }
  const page = holder.document;
  const left = leftOn(page);
  let over = false; // the session: what comes later is for the next one
  if (call("Initialize", "") !== "true") {
    const closed = left.api === api; // by an earlier visit, to which a reload or Back has returned
    if (closed && around !== window && visitOf(window).type !== "navigate") {
      around.location.reload();
      return null;
    }
    // The platform's own page may have begun the session: then it answers what is asked.
    call("GetValue", learnerName);
    over = call("GetLastError") !== "0";
    if (over && !closed) return null;
  }
  const began = Date.now();
  let /** @type {Mark} */ last = { done: false };
  const learner = over ? left.learner : call("GetValue", learnerName);
  const given = over ? left.saved : call("GetValue", "cmi.suspend_data");
  const told = lastTold(learner, openedAt(holder), cached);
  const before = told.update(given);
  // Such a page is not even told that the visit is over: many would then save all that they hold.
  let outdated = cached || before !== given;
  const status = call("GetValue", isNew ? "cmi.completion_status" : "cmi.core.lesson_status");
  const finished = ["completed", "passed", "failed"].includes(status);
  const earned = (finished && Number(call("GetValue", `${core}.score.raw`))) || 0;
  // Some platforms drop the answers of a lesson that is done, and keep its mark.
  const looks = outdated || (finished && !before) || ["browse", "review"].includes(call("GetValue", isNew ? "cmi.mode" : "cmi.core.lesson_mode"));
  // The last standing that the platform's server surely has. Its page also has what an earlier visit failed to hand in.
  let arrived = left.api ? left.saved : before;
  let /** @type {string | undefined} */ written; // the last that this visit has set
  // Without exit=suspend, SCORM 2004 ends the attempt, even if the lesson never loaded.
  const suspend = () => set({ [`${core}.exit`]: "suspend" });
  if (!outdated) suspend();
  // Many platforms send in the background, and say "true" to a commit that cannot arrive. One that
  // has opened the lesson without a network, as apps for phones do, needs none.
  const needsNetwork = globalThis.navigator?.onLine;
  // Some servers turn down every such request. This one has just sent the page, so what it says now is no bad sign.
  let /** @type {number | undefined} */ usual;
  if (needsNetwork) askServer().then((status) => (usual ??= status));
  /** Lists an answer, for the reports that teachers read. @param {Answer} answer */
  function list({ question, text, number, right, guess }) {
    const entry = `cmi.interactions.${call("GetValue", "cmi.interactions._count") || question - 1}`; // some do not count
    call("SetValue", `${entry}.id`, `question-${question}`);
    call("SetValue", `${entry}.type`, "choice");
    call("SetValue", `${entry}.${isNew ? "learner" : "student"}_response`, number);
    call("SetValue", `${entry}.result`, guess ? "neutral" : right ? "correct" : isNew ? "incorrect" : "wrong");
    if (isNew) call("SetValue", `${entry}.description`, text.slice(0, 250));
  }
  /** Says whether the object has taken the answers. A finished lesson stays finished, and its score does not fall. @param {string} saved @param {Mark} mark */
  function write(saved, mark) {
    [outdated, written] = [false, saved];
    suspend();
    const counts = percent(mark.score ?? 0) >= earned;
    if (counts && mark.score !== undefined) set(fields.score(mark.score));
    const accepted = call("SetValue", "cmi.suspend_data", saved) !== "false";
    // Last: some platforms take the mark as they hear that the lesson is done, and no score after that.
    if (counts && (mark.done || !finished)) set(fields.status(mark));
    return accepted;
  }
  /** Whether the platform's server surely has this standing. @param {string} saved */
  const has = (saved) => saved === arrived && saved === (written ?? arrived);
  return {
    learner,
    saved: before,
    /** Nothing is reported until something is answered. */
    looks,
    has,
    /** Whether the platform's page may be out of date, and there is nothing new to tell it. @param {string} saved */
    doubts: (saved) => outdated && !over && saved === before,
    /** Says whether the platform has taken it. @param {string} saved for the next visit @param {Mark} mark @param {Answer} [answer] the latest */
    report(saved, mark, answer) {
      last = mark;
      if (over) return false;
      if (looks && written === undefined && saved === before) return true; // to have looked in changes no mark
      if (answer) list(answer);
      // What has arrived is not said again: another device may have handed in more since.
      const lacksStatus = written === undefined && !finished && (mark.done || status !== "incomplete");
      const accepted = (has(saved) && !lacksStatus) || write(saved, mark);
      set(fields.time((Date.now() - began) / 1000));
      told.note(saved);
      const taken = call("Commit", "") === "true" && accepted && shows(holder, page) && (!needsNetwork || navigator.onLine);
      if (taken && !needsNetwork) arrived = saved;
      return taken;
    },
    /**
     * Asks the server of this page whether a commit can have arrived: a browser takes itself for
     * online in a Wi-Fi that leads nowhere, too, and a platform's page may not notice a logout.
     * A slow server is given up, and may then still answer.
     * @param {string} saved what was committed @param {(reached: boolean) => void} hear
     */
    async probe(saved, hear) {
      const tell = (/** @type {boolean} */ reached) => over || hear(reached);
      const slow = setTimeout(tell, patienceMillis, false);
      const status = await askServer();
      clearTimeout(slow);
      if (!badSigns.includes(status)) usual = status;
      if (status === usual && saved === written) arrived = saved;
      tell(status === usual);
    },
    /** @param {string} saved */
    close(saved) {
      this.report(saved, last);
      if (!over && !outdated) {
        call(isNew ? "Terminate" : "Finish", "");
        Object.assign(left, { api, learner, saved: arrived });
      }
      over = true;
    },
    /**
     * After that, the object takes nothing more: the platform's page has to make another. Not at once:
     * Firefox brings a frame back from its memory before the page around it, and does not reload that yet.
     */
    reopen: () => void setTimeout(() => around.location.reload()),
  };
}
