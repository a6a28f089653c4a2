// The lesson that the page's address names (?lesson=...) in place of the labs' own: one
// of ours, such as path-queue, or somebody else's text. It is fetched here, and changes
// with what the engine reports: see path.js. boot.js fetches this file when it is needed.

import { textShown, uncommented } from "./comments.js";
import { decode, frameName } from "./draw/frames.js";
import { fill, language } from "./draw/language.js";
import { addStyle, scrollPanelTo } from "./element.js";
import { isOurs, mistakeIn, mistakesBetween, paths, placeOf, reached, readPath, stepsDone, stepsOf, writeMarked, writePath } from "./path.js";
import { isLab } from "./program.js";
import { query } from "./query.js";
import { request, watched } from "./stall.js";
import { store, stored } from "./storage.js";

const maxBytes = 100_000;

const words = {
  fetch: {
    en: "The lesson could not be fetched from `%s`. Is the address right, and does its host allow other sites to read it (Access-Control-Allow-Origin)?",
    zh: "无法从 `%s` 载入讲解。请核对地址是否正确，以及那个网站是否允许其他网站读取（Access-Control-Allow-Origin）。",
  },
  kind: { en: "What lies at `%s` is no lesson. Expected a text in Markdown.", zh: "`%s` 不是讲解，这里需要 Markdown 文本。" },
  size: { en: "The lesson at `%s` is too long. Expected at most 100 KB.", zh: "`%s` 处的讲解太长，最多 100 KB。" },
  done: { en: "Step done: %s", zh: "完成了一步：%s" },
  whose: { en: "This lesson comes from `%s`, not from Grapevine.", zh: "这篇讲解来自 `%s`，不是 Grapevine 提供的。" },
};

const name = query.get("lesson") ?? "";
const isOurPath = Object.keys(paths).some((family) => name === `path-${family}`);
const key = `grapevine-${name}`;
const chosenKey = `grapevine-chosen:${name}`; // the settings that the student has last opened in the step at hand
if (query.has("again")) {
  store(key, "");
  store(chosenKey, "");
  const address = new URL(location.href);
  address.searchParams.delete("again");
  history.replaceState(null, "", address);
}

// On a phone the choices need more room than a text that is read at leisure.
addStyle('@media (max-width: 45rem) { [data-panel="lesson"] #side { height: 42dvh; } }');

/** @type {import("./path.js").Path} */
let path = { sections: [], mistakes: [] };
/** @type {import("./path.js").Standing} */
const standing = { done: 0, guess: -1, before: null };
/** @type {import("./path.js").Run} */
const run = { opened: null, status: null, moments: [], leftOver: true };
let pending = false; // the run has not shown yet what the step at hand asks for
let doneAsKept = () => 0; // by this browser, also in other tabs
let write = () => "";
let shown = "";
let reads = 0;
let latest = Promise.resolve("");

/** The lesson in the page's language, as it stands. */
export const read = () => (latest = readAnew(++reads));

/** A read that a later one has overtaken changes nothing. @param {number} number @returns {Promise<string>} */
async function readAnew(number) {
  const address = placeOf(name, language());
  const tell = (/** @type {import("./draw/frames.js").Text} */ text) => fill(text, address.replaceAll("`", ""));
  const above = isOurs(name) ? "" : `${tell(words.whose)}\n\n`;
  path = { sections: [], mistakes: [] };
  try {
    const [text, other] = await Promise.all([fetchText(address), fetchOther()]);
    if (number !== reads) return latest;
    const found = readPath(textShown(text), isLab);
    if (other) found.mistakes.push(...mistakesBetween(text, other));
    // In a course that keeps marks, the questions are asked as in any lesson.
    if (query.has("marks")) return above + writeMarked(textShown(text), found.mistakes);
    path = found;
    doneAsKept = () => stepsDone(stored(key), found, readPath(uncommented(text), isLab));
  } catch (error) {
    if (number !== reads) return latest;
    const why = /** @type {keyof typeof words} */ (error instanceof Error ? "fetch" : error);
    // The page offers to try again where the address is surely right, and with marks: there, words would count as a lesson without questions.
    if (why === "fetch" && (isOurPath || query.has("marks"))) throw new Error(address);
    return tell(words[why]);
  }
  write = () => above + writePath(path, standing, stepsOf(path).flatMap(({ goal }) => (goal && mistakeIn(goal, run)) ?? []));
  standing.done = shown ? Math.min(standing.done, stepsOf(path).length) : doneAsKept();
  setTimeout(tick); // the run may have ended meanwhile
  return (shown = write());
}

/** A teacher's lesson in the other language, "" if there is none. */
const fetchOther = () => (name.includes("{lang}") ? fetchText(placeOf(name, language() === "zh" ? "en" : "zh")).catch(() => "") : "");

/** Throws the key in words that says what has failed. @param {string} address */
async function fetchText(address) {
  const url = new URL(address, document.baseURI);
  const response = /^https?:$/.test(url.protocol) && (await request(url, { cache: "no-cache" }));
  if (!response || !response.ok || !response.body) throw "fetch";
  if (!isOurPath && /html|image|video|audio/.test(response.headers.get("content-type") ?? "")) throw "kind";
  const reader = /** @type {ReadableStream<Uint8Array>} */ (watched(response).body).getReader();
  const decoder = new TextDecoder("utf-8", { fatal: true });
  let text = "";
  for (let bytes = 0; ; ) {
    const { done, value } = await reader.read();
    if (done) return text;
    bytes += value.length;
    if (bytes > maxBytes) {
      reader.cancel();
      throw "size";
    }
    try {
      text += decoder.decode(value, { stream: true });
    } catch {
      throw "kind";
    }
  }
}

/** What boot.js and Go's side of the page have put there. */
const page = () => /** @type {any} */ (globalThis).grapevine;

/** Has the page show what has changed. */
function show() {
  const text = write();
  if (text === shown) return;
  shown = text;
  page().onlesson?.(text);
}

/** Hears a small frame of the engine's. @param {Uint8Array} bytes */
export function hear(bytes) {
  const frame = frameName(bytes);
  if (frame === "opened") begin(decode(bytes));
  else if (frame === "moments") run.moments = decode(bytes).moments ?? [];
  else if (frame === "status") run.status = decode(bytes);
  else return;
  tick();
}

/**
 * A run has been opened, perhaps the same once more. What the student has chosen is still theirs after a reload.
 * @param {NonNullable<typeof run.opened>} opened
 */
function begin(opened) {
  const settings = JSON.stringify([opened.lab, opened.values]);
  const isChosen = run.opened ? run.opened.link !== opened.link : stored(chosenKey) === settings;
  if (isChosen) {
    run.leftOver = false;
    store(chosenKey, settings);
  }
  Object.assign(run, { opened, status: null, moments: [] });
}

/** Ticks the step at hand off, if the run shows what it asks for. A guess comes first. */
function tick() {
  const steps = stepsOf(path);
  const step = steps[standing.done];
  if (!step?.goal) return;
  const ready = !step.question || standing.guess >= 0;
  if (!pending || !reached(step.goal, run)) {
    // After a guess the run has to reach the goal anew, even if it has done so before.
    pending = ready && !reached(step.goal, run);
    show();
    return;
  }
  pending = false;
  run.leftOver = true;
  Object.assign(standing, { done: standing.done + 1, guess: -1, before: standing.guess });
  if (standing.done > doneAsKept()) {
    store(key, `${standing.done}/${steps.length}`);
    store(chosenKey, "");
  }
  const hadFocus = document.hasFocus() && document.activeElement?.closest(".lesson");
  show();
  page().stage.say(fill(words.done, step.heading.replace(/^#+ /, "")));
  // What has just been explained begins the text that is seen, and Tab leads from there to the next question.
  const explained = [...document.querySelectorAll(".lesson > h3")].find((heading) => heading.textContent?.startsWith("✓"));
  if (!step.question || !(explained instanceof HTMLElement)) return;
  scrollPanelTo(explained, "top");
  explained.tabIndex = -1;
  if (hadFocus) explained.focus({ preventScroll: true });
}

/**
 * Hears of an answer, and returns it as the page around shall hear it: that a guess is
 * right only this file knows.
 * @param {any} answer
 */
export function answered(answer) {
  const steps = stepsOf(path).filter(({ question }) => question);
  const step = stepsOf(path)[standing.done];
  if (!answer.guess || !step) return answer;
  standing.guess = answer.number - 1;
  // Once the page has done what the click asks for.
  setTimeout(() => {
    tick();
    /** @type {HTMLElement | undefined} */ ([...document.querySelectorAll(".lesson .try")].at(-1))?.focus();
  });
  return { ...answer, question: steps.indexOf(step) + 1, of: steps.length, right: standing.guess === step.right };
}
