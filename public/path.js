// A lesson whose steps are ticked off: a path. It is written like any other, in
// Markdown, and a link may also say in quotes what the run has to show:
//
//	[Play it](#queue/ptp?commit=before "all-read failed")
//
// A heading with such a link below it is a step. This file reads a path, judges what
// the engine reports, and writes the lesson as it stands at each step, in the Markdown
// that the page shows (ui/markdown.go). docs/lessons.md is for who writes one.

import { choicesOf, linesOf, rightOf } from "./choices.js";
import { questionsAsked } from "./comments.js";
import { fill, say } from "./draw/language.js";

/** @typedef {{lab: string, version: number, settings: Map<string, string>, parts: string[], line: number}} Goal */
/**
 * @typedef {object} Section what stands below a heading
 * @property {string} heading with its signs
 * @property {string[]} before the question, or the link if there is none
 * @property {string} question "" if nothing is to be guessed
 * @property {string[]} choices
 * @property {number} right the right one, from 0
 * @property {string[]} why it is
 * @property {string[]} after
 * @property {Goal | null} goal null: it is no step
 */
/**
 * @typedef {object} Mistake
 * @property {number} line
 * @property {string} text
 * @property {string} [marked] the text where marks are kept, which gives no answer away; none if marks do not suffer
 */
/** @typedef {{sections: Section[], mistakes: Mistake[]}} Path */
/**
 * @typedef {object} Standing how far somebody is
 * @property {number} done steps
 * @property {number} guess the choice taken at this one, from 0; -1 for none yet
 * @property {number | null} before the same of the last step that was done, null if that was in another visit
 */
/**
 * @typedef {object} Run as the engine has reported it
 * @property {{lab: string, link?: string, run: {version?: number, params?: Setting[] | null}, values: Setting[]} | null} opened
 * @property {{now: number, finished: boolean, checks?: {name: string, state: string}[] | null} | null} status
 * @property {{at: number}[]} moments
 * @property {boolean} [leftOver] it has been open since before the step at hand
 */
/** @typedef {{name: string, value: string}} Setting */

/** The labs that our own paths lead through, step by step. */
export const paths = {
  rpc: ["rpc/call", "rpc/call", "rpc/call-id", "rpc/registry", "rpc/semantics", "rpc/semantics"],
  queue: ["queue/ptp", "queue/pubsub", "queue/ptp", "queue/kafka", "queue/kafka-replicas", "queue/kafka-replicas"],
  gossip: ["gossip/spread", "gossip/spread", "gossip/multicast", "gossip/multicast", "gossip/rumor", "gossip/spread"],
};

const words = {
  noRun: { en: "(%s) leads to no run. Expected one as in the page's address: (#queue/ptp?records=5).", zh: "(%s) 打不开任何运行。请照页面地址来写：(#queue/ptp?records=5)。" },
  oneGoal: { en: "a step has one link with a goal in quotes. This is its second.", zh: "一个步骤只能有一个带引号目标的链接，这是第二个。" },
  noHeading: { en: "a step begins with a heading, such as # Who gets it?", zh: "每个步骤要以标题开头，例如 # 谁会收到？" },
  oneRight: { en: "a question has two to nine choices, and one of them is right: - [x].", zh: "一道题有两到九个选项，其中一个正确，写成 - [x]。" },
  boxes: { en: " This one has %s.", zh: "这道题的选项是 %s。" },
  noChoice: {
    en: "this is shown as text, not as a choice. Choices stand right below the line with ???, and begin with four spaces and a hyphen.",
    zh: "这一行会显示成普通文字，而不是选项。选项要紧接在 ??? 那一行下面，以四个空格和一个连字符开头。",
  },
  unlike: {
    en: "from here on, the English and the Chinese lesson differ in their questions, or in the order of the choices. Until that is corrected, stay with one language: after a change, answers may be marked wrongly.",
    zh: "从这里起，中英文讲解的题目或选项顺序不一致。改正之前请不要切换语言，否则答案可能被判错。",
  },
  noGoal: { en: "this run cannot show “%s”. Expected end, moment 2, a setting such as n=50, or a check with held or failed: %s.", zh: "这次运行不会出现“%s”。可以写 end、moment 2、n=50 这样的设置，或者检验名加 held 或 failed：%s。" },
  line: { en: "Line %s:", zh: "第 %s 行：" },
  expect: { en: "You expect: ", zh: "你的预测：" },
  right: { en: "✓ As you expected: ", zh: "✓ 预测正确：" },
  wrong: { en: "You expected: ", zh: "你的预测：" },
  shown: { en: "The run has shown: ", zh: "运行的结果：" },
  next: { en: "Still to come:", zh: "接下来：" },
};

const goalLink = /\]\(#([a-z0-9/-]+)\??([^")]*) "([^"]*)"\)/;
const rightBox = /^\s*([-*+]|\d+\.)\s*\[x\](?!\()/i; // in a list of any kind, and no link
const joinedBox = /^\?\?\? .* - \[x\] /i; // in the question's line, where formatters put it
const leadsSomewhere = /^(\?[^"“]*|#[a-z0-9-]+\/[a-z0-9-]+([?#][^"“]*)?( "[^"]+")?)$/;

/**
 * Reads a lesson.
 * @param {string} text @param {(name: string) => boolean} isLab
 * @returns {Path}
 */
export function readPath(text, isLab) {
  const lines = linesOf(text);
  /** @type {Mistake[]} */
  const mistakes = [];
  /** @type {Section[]} */
  const sections = [];
  for (let i = 0; i < lines.length; ) {
    const heading = /^#{1,3} /.test(lines[i]) ? lines[i] : "";
    const first = heading ? i + 1 : i;
    for (i = first; i < lines.length && !/^#{1,3} /.test(lines[i]); ) i++;
    sections.push(readSection(heading, lines.slice(first, i), first + 1, mistakes));
  }
  lines.forEach((line, i) => {
    for (const part of line.replace(/`[^`]*`/g, "").split("](").slice(1)) {
      const [brackets] = part.split(")");
      const [, lab] = /^#([a-z0-9/-]*)/.exec(brackets) ?? [];
      if (!part.includes(")") || !leadsSomewhere.test(brackets) || (lab && !isLab(lab))) mistakes.push({ line: i + 1, text: fill(words.noRun, brackets) });
    }
  });
  return { sections, mistakes: mistakes.sort((a, b) => a.line - b.line) };
}

/** @param {string} heading @param {string[]} lines @param {number} first the first one's number @param {Mistake[]} mistakes @returns {Section} */
function readSection(heading, lines, first, mistakes) {
  /** @type {Section} */
  const section = { heading, before: lines, question: "", choices: [], right: -1, why: [], after: [], goal: null };
  let question = -1;
  let behindChoices = 0;
  lines.forEach((line, i) => {
    const isStray = (i >= behindChoices && rightBox.test(line)) || joinedBox.test(line);
    if (isStray) mistakes.push({ line: first + i, text: say(words.noChoice), marked: say(words.noChoice) });
    const [, lab, query, parts] = goalLink.exec(line) ?? [];
    if (parts && section.goal) mistakes.push({ line: first + i, text: say(words.oneGoal) });
    else if (parts && !heading) mistakes.push({ line: first + i, text: say(words.noHeading) });
    else if (parts) section.goal = { lab, ...settingsOf(query), parts: parts.split(/[,，]/).map((part) => part.trim()), line: first + i };
    const { choices, end } = choicesOf(lines, i);
    if (choices.length === 0) return;
    behindChoices = end;
    if (question < 0 && !section.goal) question = i;
    const marks = choices.map(({ box, words }) => box || words);
    if (marks.length < 2 || marks.length > 9 || marks.filter((mark) => mark === "[x]").length !== 1) {
      const poll = marks.length <= 9 && marks.every((mark) => mark === "[ ]"); // with marks it gives no points, as meant
      mistakes.push({ line: first + i, text: say(words.oneRight) + fill(words.boxes, marks.join(" ")), marked: poll ? undefined : say(words.oneRight) });
    }
  });
  if (!section.goal || question < 0) return section;

  const { choices, end: why } = choicesOf(lines, question);
  let end = why;
  while (end < lines.length && /^( {4}|\s*$)/.test(lines[end])) end++;
  return {
    ...section,
    before: lines.slice(0, question),
    question: lines[question].slice(4),
    choices: choices.map((choice) => choice.words),
    right: rightOf(choices),
    why: lines.slice(why, end).map((line) => line.slice(4)),
    after: lines.slice(end),
  };
}

/**
 * Answers are kept by their places, which have to mean the same in both languages.
 * @param {string} text @param {string} other in the other language
 * @returns {Mistake[]} the first difference, if there is one
 */
export function mistakesBetween(text, other) {
  const [ours, theirs] = [text, other].map(questionsAsked);
  const unlike = ours.find(({ right, place }, i) => right !== theirs[i]?.right || place !== theirs[i].place);
  if (!unlike && ours.length === theirs.length) return [];
  return [{ line: unlike?.line ?? linesOf(text.trimEnd()).length, text: say(words.unlike), marked: say(words.unlike) }];
}

/** A link's parameters, and the lab's version that it is of, as api.ReadLink has it. @param {string} query */
function settingsOf(query) {
  const own = ["seed", "v", "do", "t"]; // of every link: no parameters
  const all = new URLSearchParams(query.split("#")[0]);
  return { version: Number(all.get("v") ?? (all.has("seed") ? 1 : Infinity)), settings: new Map([...all].filter(([name]) => !own.includes(name))) };
}

/** The steps of a path. @param {Path} path */
export const stepsOf = (path) => path.sections.filter((section) => section.goal);

/**
 * How many steps are done, by what a browser has kept: "2/5". That may count steps which stand in comments.
 * @param {string} kept @param {Path} path @param {Path} withComments
 */
export function stepsDone(kept, path, withComments) {
  const [done, of] = kept.split("/").map((number) => parseInt(number) || 0);
  const [shown, written] = [path, withComments].map((one) => stepsOf(one).map(({ goal }) => goal?.line ?? 0));
  return of === written.length && of !== shown.length ? shown.filter((line) => line <= written[done - 1]).length : Math.min(done, shown.length);
}

/**
 * Whether a run is the one that a goal is about, and shows all of it. The settings are
 * those of the link, but for the ones that the goal names: these the student changes during the step.
 * @param {Goal} goal @param {Run} run
 */
export function reached(goal, run) {
  if (!run.opened || !run.status || run.opened.lab !== goal.lab || !goal.parts.every((part) => shows(part, run).seen)) return false;
  const named = run.leftOver ? [] : goal.parts.map((part) => part.split("=")[0]);
  const changed = new Map((run.opened.run.params ?? []).map(({ name, value }) => [name, value]));
  // A link of an older version of the lab may mean defaults that it does not name.
  const older = goal.version < (run.opened.run.version ?? 0);
  return run.opened.values.every(({ name, value }) => {
    const written = goal.settings.get(name);
    return named.includes(name) || (written === undefined ? older || !changed.has(name) : meaning(written) === meaning(value));
  });
}

/** @type {Record<string, number>} in millionths: of a second, or of all */
const units = { "": 1e6, "%": 1e4, us: 1, µs: 1, ms: 1e3, s: 1e6, m: 60e6, h: 3600e6 };

/** A setting's value, alike for all the ways to write it: 1s and 1000ms, 10% and 0.1, on and true. @param {string} value */
function meaning(value) {
  const text = value.replaceAll(" ", "").toLowerCase().replace(/^(true|on)$/, "1").replace(/^(false|off)$/, "0");
  const parts = [...text.matchAll(/(\d*\.?\d+)([uµm]s|[smh%]|$)/gy)];
  if (parts.map(([part]) => part).join("") !== text) return text;
  return Math.round(parts.reduce((sum, [, number, unit]) => sum + Number(number) * units[unit], 0));
}

/** Whether a part of a goal is to be seen in a run, and whether it could be. @param {string} part @param {Run} run */
function shows(part, { opened, status, moments }) {
  const [, name, value] = /^([^= ]+)=(.*)$/.exec(part) ?? [];
  if (name) {
    const is = opened?.values.find((setting) => setting.name === name)?.value;
    return { seen: value === "*" || (is !== undefined && meaning(value) === meaning(is)), known: is !== undefined };
  }
  const [what, state] = part.split(" ");
  const check = status?.checks?.find((one) => one.name === what);
  if (part === "end") return { seen: Boolean(status?.finished), known: true };
  if (what === "moment") return { seen: (moments[Number(state) - 1]?.at ?? Infinity) <= (status?.now ?? -1), known: Number(state) > 0 };
  return { seen: check?.state === state, known: Boolean(check) && ["held", "failed"].includes(state) };
}

/** What is wrong with a goal, which only its lab can tell; null if nothing is. @param {Goal} goal @param {Run} run @returns {Mistake | null} */
export function mistakeIn(goal, run) {
  const checks = run.status?.checks;
  if (run.opened?.lab !== goal.lab || !checks) return null;
  const part = goal.parts.find((one) => !shows(one, run).known);
  return part === undefined ? null : { line: goal.line, text: fill(words.noGoal, part, checks.map(({ name }) => name).join(", ")) };
}

/** @param {number} line @param {string} text */
const told = (line, text) => `**${fill(words.line, line)}** ${text}\n`;

/** Writes a lesson for a course that keeps marks: all of it at once. @param {string} text @param {Mistake[]} mistakes */
export const writeMarked = (text, mistakes) => [...mistakes.flatMap(({ line, marked }) => (marked ? told(line, marked) : [])), withoutGoals(text)].join("\n");

/**
 * Writes the lesson as it stands.
 * @param {Path} path @param {Standing} standing @param {Mistake[]} [more] mistakes
 */
export function writePath(path, standing, more = []) {
  const all = stepsOf(path).length;
  const out = [...path.mistakes, ...more].map(({ line, text }) => told(line, text));
  let number = 0;
  /** @type {string[]} */
  const later = [];
  for (const section of path.sections) {
    const title = section.heading.replace(/^#+ /, "");
    if (!section.goal) {
      if (number <= standing.done) out.push(section.heading, ...section.before);
      continue;
    }
    number++;
    if (number > standing.done + 1) later.push(`- ${title}`);
    else if (number === standing.done + 1) out.push(`# ${number}/${all} ${title}`, "", ...atHand(section, standing.guess));
    else if (number === standing.done && standing.before !== null && section.question) out.push(`# ✓ ${title}`, "", ...explained(section, standing.before));
    else out.push(`??? ✓ ${title}`, ...[...section.before, "", ...explained(section, -1), "", ...section.after].map((line) => `    ${line}`), "");
  }
  if (later.length > 0) out.push("", say(words.next), "", ...later);
  return withoutGoals(out.join("\n"));
}

/**
 * Where a lesson lies that an address names: one of ours, or somebody else's.
 * @param {string} name @param {string} lang
 */
export const placeOf = (name, lang) => (isOurs(name) ? `lessons/${lang}/${name}.md` : name.replaceAll("{lang}", lang));

/** @param {string} name */
export const isOurs = (name) => /^[a-z0-9-]+$/.test(name);

/** A path's text as that of any lesson. @param {string} text */
const withoutGoals = (text) => text.replace(/(\]\(#[^")]*) "[^"]*"\)/g, "$1)");

/** In bold by itself, the choice "No" would be a link to the preset "No feedback". @param {string} choice */
const quoted = (choice) => `“${choice}”`;

/** @param {Section} section @param {number} guess */
function atHand({ before, question, choices, after }, guess) {
  if (!question) return before;
  if (guess < 0) return [...before, "", `??? ${question}`, ...choices.map((choice) => `    - [ ] ${choice}`), ""];
  return [...before, "", `${say(words.expect)}**${quoted(choices[guess])}**`, "", ...after];
}

/** @param {Section} section @param {number} guess */
function explained({ question, choices, right, why }, guess) {
  if (!question) return [];
  const found = `**${quoted(choices[right])}**`;
  if (guess === right) return [say(words.right) + found, "", ...why];
  if (guess < 0) return [question, "", `${say(words.shown)}${found}`, "", ...why];
  return [say(words.wrong) + quoted(choices[guess]), "", `${say(words.shown)}${found}`, "", ...why];
}
