// Reports to a learning platform by SCORM, 1.2 or 2004: it offers an object to the pages
// that it opens, in a window around them or in the one that opened them.

/** @typedef {import("./standing.js").Mark} Mark */
/** @typedef {import("./statements.js").Answer} Answer */

const patienceMillis = 3000;
const noReply = -1;
const redirect = 0; // a browser withholds its status
/** What comes where the server is out of reach, or has logged the learner out. */
const badSigns = [noReply, redirect, 401, 403, 502, 503, 504];

/** The status with which the server of this page answers just now. */
async function askServer() {
  // At the page's own address, a request that hangs would hold up the next visit.
  // Without keepalive, to leave the page would look like a failure.
  const response = await fetch(`?probe=${Date.now()}`, { method: "HEAD", cache: "no-store", redirect: "manual", keepalive: true }).catch(() => null);
  return response?.status ?? noReply;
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
 * The object and the page that has it. That is also `around`, unless it has opened this one's window.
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

/** What 1.2 is told of a mark. @param {Mark} mark @param {number} seconds */
const oldFields = ({ done, score, passed }, seconds) => ({
  // One word for two things: it tells of passing only where there is a score to pass with.
  "cmi.core.lesson_status": !done ? "incomplete" : passed === undefined ? "completed" : passed ? "passed" : "failed",
  "cmi.core.session_time": [3600, 60, 1].map((unit, i) => String(Math.floor(seconds / unit) % (i ? 60 : 1e4)).padStart(i ? 2 : 4, "0")).join(":"),
  "cmi.core.exit": "suspend",
  ...(score !== undefined && { "cmi.core.score.min": 0, "cmi.core.score.max": 100, "cmi.core.score.raw": Math.round(score * 100) }),
});

/** What 2004 is told. @param {Mark} mark @param {number} seconds */
const newFields = ({ done, score, passed }, seconds) => ({
  "cmi.completion_status": done ? "completed" : "incomplete",
  "cmi.success_status": passed === undefined ? "unknown" : passed ? "passed" : "failed",
  "cmi.session_time": `PT${Math.floor(seconds)}S`,
  "cmi.exit": "suspend",
  ...(score !== undefined && {
    "cmi.score.min": 0,
    "cmi.score.max": 100,
    "cmi.score.raw": Math.round(score * 100),
    "cmi.score.scaled": score,
  }),
});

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
  const statusName = isNew ? "cmi.completion_status" : "cmi.core.lesson_status";
  // Back and Forward may bring the platform's page out of the cache, with the answers that it had
  // at first. To go on from those would erase the later ones, and the mark.
  const { type, transferSize } = visitOf(holder);
  const stale = type === "back_forward" && transferSize === 0;
  // An opener is left alone: loaded anew, it may have no object, or one without the answers yet.
  if (stale && around !== window) {
    around.location.reload();
    return null;
  }
  if (call("Initialize", "") !== "true") {
    // A page that was reloaded comes to an object that its first visit has closed.
    if (around !== window && visitOf(window).type === "reload") {
      around.location.reload();
      return null;
    }
    // The platform's own page may have begun the session: then it answers what is asked.
    call("GetValue", statusName);
    if (call("GetLastError") !== "0") return null;
  }
  const began = Date.now();
  let /** @type {Mark} */ last = { done: false };
  const before = call("GetValue", "cmi.suspend_data");
  // Some platforms drop the answers of a lesson that is done, and keep its mark.
  const dropped = !before && ["completed", "passed", "failed"].includes(call("GetValue", statusName));
  const looks = stale || dropped || ["browse", "review"].includes(call("GetValue", isNew ? "cmi.mode" : "cmi.core.lesson_mode"));
  // Many platforms send in the background, and say "true" to a commit that cannot arrive. One that
  // has opened the lesson without a network, as apps for phones do, needs none.
  const needsNetwork = globalThis.navigator?.onLine;
  // Some servers turn down every such request. This one has just sent the page, so what it says now is no bad sign.
  let /** @type {number | undefined} */ usual;
  if (needsNetwork) askServer().then((status) => (usual ??= status));
  let over = false; // the session: what comes later is for the next one
  /** Lists an answer, for the reports that teachers read. @param {Answer} answer */
  function list({ question, text, number, right }) {
    const entry = `cmi.interactions.${call("GetValue", "cmi.interactions._count") || question - 1}`; // some do not count
    call("SetValue", `${entry}.id`, `question-${question}`);
    call("SetValue", `${entry}.type`, "choice");
    call("SetValue", `${entry}.${isNew ? "learner" : "student"}_response`, number);
    call("SetValue", `${entry}.result`, right ? "correct" : isNew ? "incorrect" : "wrong");
    if (isNew) call("SetValue", `${entry}.description`, text.slice(0, 250));
  }
  return {
    learner: call("GetValue", isNew ? "cmi.learner_id" : "cmi.core.student_id"),
    saved: before,
    /** Says whether the platform has taken it. @param {string} saved for the next visit @param {Mark} mark @param {Answer} [answer] the latest */
    report(saved, mark, answer) {
      last = mark;
      if (over) return false;
      if (looks && saved === before) return true; // to have looked in changes no mark
      if (answer) list(answer);
      const fields = (isNew ? newFields : oldFields)(mark, (Date.now() - began) / 1000);
      for (const [name, value] of Object.entries({ ...fields, "cmi.suspend_data": saved })) call("SetValue", name, value);
      return call("Commit", "") === "true" && (!needsNetwork || navigator.onLine);
    },
    /**
     * Asks the server of this page whether a commit can have arrived: a browser takes itself for
     * online in a Wi-Fi that leads nowhere, too, and a platform's page may not notice a logout.
     * A slow server is given up, and may then still answer.
     * @param {(reached: boolean) => void} hear
     */
    async probe(hear) {
      const tell = (/** @type {boolean} */ reached) => over || hear(reached);
      if (!needsNetwork) return;
      const slow = setTimeout(tell, patienceMillis, false);
      const status = await askServer();
      clearTimeout(slow);
      if (!badSigns.includes(status)) usual = status;
      tell(status === usual);
    },
    /** @param {string} saved */
    close(saved) {
      this.report(saved, last);
      call(isNew ? "Terminate" : "Finish", "");
      over = true;
    },
    /** After that, the object takes nothing more: the platform's page has to make another. */
    reopen: () => around.location.reload(),
  };
}
