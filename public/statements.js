// Statements of the Experience API (xAPI): who did what with the lesson.

/** @typedef {import("./standing.js").Mark} Mark */
/** @typedef {import("./cmi5.js").Records} Records */

/**
 * @typedef {object} Answer as the page with the lesson tells it (ui/effects_js.go)
 * @property {number} question from 1
 * @property {string} text of the question
 * @property {number} number of the choice, from 1
 * @property {string} choice its text
 * @property {boolean} right
 * @property {boolean} [guess] none of its choices is right
 */

const cmi5 = "https://w3id.org/xapi/cmi5/context";

/** A random one, also for pages that did not come by https. */
function uuid() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  const digits = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/**
 * Makes the statements of one visit. Without a record store nobody has said who is
 * learning: whoever hears the statements may know, and put that in the actor's place.
 * @param {Records | null} records @param {string} run @param {string} title
 */
export function speaker(records, run, title) {
  const began = Date.now();
  const actor = records?.actor ?? { objectType: "Agent", account: { homePage: new URL(".", location.href).href, name: "anonymous" } };
  const id = records?.activity ?? new URL(`index.html#${run}`, location.href).href;
  const lang = document.documentElement.lang;
  const activity = { objectType: "Activity", id, definition: { type: "http://adlnet.gov/expapi/activities/lesson", name: { [lang]: title } } };
  const duration = () => `PT${(Date.now() - began) / 1000}S`;

  /**
   * @param {string} verb @param {object} [result]
   * @param {{ object?: object, categories?: string[], extensions?: object }} [more]
   */
  function state(verb, result, { object = activity, categories = ["cmi5"], extensions } = {}) {
    const template = records?.context;
    const context = template && {
      ...template,
      registration: records.registration,
      contextActivities: {
        ...template.contextActivities,
        category: [...(template.contextActivities?.category ?? []), ...categories.map((name) => ({ id: `${cmi5}/categories/${name}` }))],
      },
      extensions: { ...template.extensions, ...extensions },
    };
    if (context?.contextActivities.category.length === 0) delete context.contextActivities.category;
    return {
      id: uuid(),
      timestamp: new Date().toISOString(),
      actor,
      verb: { id: `http://adlnet.gov/expapi/verbs/${verb}`, display: { en: verb } },
      object,
      ...(result && { result }),
      ...(context && { context }),
    };
  }

  return {
    initialized: () => state("initialized"),
    terminated: () => state("terminated", { duration: duration() }),
    completed: () => state("completed", { completion: true, duration: duration() }, { categories: ["cmi5", "moveon"] }),
    /** Passed or failed; where there is no score to pass with, whoever is done has passed. @param {Mark} mark */
    judged({ score = 0, passed = true }) {
      const raw = Math.round(score * 100);
      return state(
        passed ? "passed" : "failed",
        { success: passed, score: { scaled: score, raw, min: 0, max: 100 }, duration: duration() },
        {
          categories: ["cmi5", "moveon"],
          extensions: records?.masteryScore === undefined ? {} : { [`${cmi5}/extensions/masteryscore`]: records.masteryScore },
        },
      );
    },
    /** @param {Answer} answer */
    answered({ question, text, number, choice, right, guess }) {
      const response = String(number);
      const definition = {
        type: "http://adlnet.gov/expapi/activities/cmi.interaction",
        interactionType: "choice",
        description: { [lang]: text },
        choices: [{ id: response, description: { [lang]: choice } }],
      };
      const object = { objectType: "Activity", id: `${id}${id.includes("#") ? "&" : "#"}question=${question}`, definition };
      return state("answered", { ...(!guess && { success: right }), response }, { object, categories: [] });
    },
  };
}
