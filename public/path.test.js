import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { uncommented, withoutComments } from "./comments.js";
import { mistakeIn, mistakesBetween, paths, reached, readPath, stepsDone, stepsOf, writeMarked, writePath } from "./path.js";

Object.assign(globalThis, { document: { documentElement: { lang: "en" } } });

const isLab = (/** @type {string} */ name) => ["queue/ptp", "queue/kafka"].includes(name);

const lesson = `A word before.

# Who gets it?

Two consumers.

??? Who?
    - [ ] Both
    - [X] One
      of them

    They share.

[Play it](#queue/ptp?commit=before "all-read failed")

# Repair it

[Again](#queue/ptp?commit=before#measures "commit=after, end"), and change it.

# Well done

On to [Kafka](#queue/kafka).
`;

/** A run as the engine reports it: settings that differ from the default first. */
const run = (/** @type {Record<string, string>} */ changed, /** @type {object} */ status = {}, lab = "queue/ptp") => {
  const settings = Object.entries({ commit: "after", records: "14", ...changed }).map(([name, value]) => ({ name, value }));
  return {
    opened: { lab, run: { params: settings.filter(({ name }) => name in changed) }, values: settings },
    status: { now: 5, finished: false, checks: [{ name: "all-read", state: "open" }], ...status },
    moments: [{ at: 2 }, { at: 6 }],
  };
};
const failed = { checks: [{ name: "all-read", state: "failed" }] };
const first = (/** @type {string} */ goal) => {
  const { goal: found } = stepsOf(readPath(`# A\n[b](#queue/ptp?commit=before "${goal}")`, isLab))[0];
  if (!found) throw new Error("no goal");
  return found;
};

test("a step is ticked off by the report that it waits for, and by no other", () => {
  const goal = first("all-read failed");
  assert.equal(reached(goal, run({ commit: "before" }, failed)), true);
  assert.equal(reached(goal, run({ commit: "before" })), false, "nothing has failed yet");
  assert.equal(reached(goal, run({ commit: "before" }, { checks: [{ name: "all-read", state: "held" }] })), false, "it held");
  assert.equal(reached(goal, run({ commit: "before" }, { checks: [{ name: "once", state: "failed" }] })), false, "another check");
  assert.equal(reached(goal, run({}, failed)), false, "without the link's setting");
  assert.equal(reached(goal, run({ commit: "before", records: "5" }, failed)), false, "with a setting of the visitor's");
  assert.equal(reached(goal, run({ commit: "before" }, failed, "queue/kafka")), false, "another lab");
  assert.equal(reached(goal, { opened: null, status: null, moments: [] }), false, "no run");
});

test("a goal can be a moment, the end, and a setting that the visitor changes", () => {
  const before = run({ commit: "before" });
  assert.equal(reached(first("moment 1"), before), true);
  assert.equal(reached(first("moment 2"), before), false, "it lies ahead");
  assert.equal(reached(first("moment 3"), before), false, "there is none");
  assert.equal(reached(first("end"), before), false);
  const over = { finished: true };
  assert.equal(reached(first("end"), run({ commit: "before" }, over)), true);
  assert.equal(reached(first("end, commit=after"), run({ commit: "before" }, over)), false);
  assert.equal(reached(first("end, commit=after"), run({}, over)), true);
  assert.equal(reached(first("end, commit=after"), run({ records: "5" }, over)), false, "the other settings stay");
  assert.equal(reached(first("end, commit=*"), run({ commit: "never" }, over)), true);
  assert.equal(reached(first("commit=after，end"), run({}, over)), true, "a Chinese comma");
});

test("a run that is left over from before the step has no change of the student's", () => {
  const goal = first("end, commit=*");
  const over = { finished: true };
  assert.equal(reached(goal, { ...run({}, over), leftOver: true }), false);
  assert.equal(reached(goal, { ...run({ commit: "before" }, over), leftOver: true }), true, "it is that of the link");
});

test("a setting may be written in any way that the lab reads", () => {
  for (const [written, is, same] of /** @type {[string, string, boolean][]} */ ([
    ["1000ms", "1s", true], ["90s", "1m30s", true], ["300us", "300µs", true], ["0", "0s", true], ["0.07", "7%", true], ["on", "true", true], ["Pull", "pull", true], ["3.1.1", "3.1.1", true],
    ["1ms", "1s", false], ["1", "1%", false], ["off", "true", false], ["push", "pull", false],
  ])) {
    const [inLink, inGoal] = [`?x=${written} "moment 1"`, ` "x=${written}"`].map((rest) => stepsOf(readPath(`# A\n[b](#queue/ptp${rest})`, isLab))[0].goal);
    for (const goal of [inLink, inGoal]) assert.equal(goal && reached(goal, run({ x: is })), same, `${written} and ${is}`);
  }
});

test("a link of an older version shows its goal with the defaults of that version", () => {
  const { opened, ...rest } = run({ records: "5" });
  const played = { opened: { ...opened, run: { ...opened.run, version: 2 } }, ...rest };
  for (const [query, shown] of Object.entries({ "seed=1&v=1": true, "seed=1": true, "seed=1&v=2": false, "": false, "records=6&v=1": false })) {
    const { goal } = stepsOf(readPath(`# A\n[b](#queue/ptp?${query} "moment 1")`, isLab))[0];
    assert.equal(goal && reached(goal, played), shown, query);
  }
});

test("a guess comes first, then the run, then the answer", () => {
  const path = readPath(lesson, isLab);
  assert.deepEqual(path.mistakes, []);
  const guess = writePath(path, { done: 0, guess: -1, before: null });
  assert.match(guess, /A word before[^]*# 1\/2 Who gets it\?[^]*\?\?\? Who\?\n {4}- \[ \] Both\n {4}- \[ \] One of them\n/);
  assert.doesNotMatch(guess, /They share|Play it|Well done/);
  assert.match(guess, /- Repair it/);

  const play = writePath(path, { done: 0, guess: 0, before: null });
  assert.match(play, /You expect: \*\*“Both”\*\*[^]*\[Play it\]\(#queue\/ptp\?commit=before\)/);
  assert.doesNotMatch(play, /They share/);

  const next = writePath(path, { done: 1, guess: -1, before: 0 });
  assert.match(next, /# ✓ Who gets it\?[^]*You expected: “Both”[^]*shown: \*\*“One of them”\*\*[^]*They share[^]*# 2\/2 Repair it[^]*\[Again\]\(#queue\/ptp\?commit=before#measures\)/);
  assert.match(writePath(path, { done: 1, guess: -1, before: 1 }), /As you expected: \*\*“One of them/);

  const done = writePath(path, { done: 2, guess: -1, before: null });
  assert.match(done, /\?\?\? ✓ Who gets it\?\n {4}[^]*\?\?\? ✓ Repair it[^]*# Well done/);
});

test("a link may follow the choices at once", () => {
  const [{ choices, why, after }] = stepsOf(readPath('# A\n??? Who?\n    - [x] One\n    - [ ] All\n[b](#queue/ptp "end")', isLab));
  assert.deepEqual([choices, why, after], [["One", "All"], [], ['[b](#queue/ptp "end")']]);
});

test("a mistake is told with its line", () => {
  const told = (/** @type {string} */ text) => readPath(text, isLab).mistakes.map(({ line, text: what }) => `${line} ${what}`);
  assert.match(told("# A\n\n[b](#queue/pt)")[0], /^3 \(#queue\/pt\) leads to no run/);
  assert.match(told("[b](https://example.org)")[0], /^1 .*leads to no run/);
  assert.match(told("# A\r\n[b](#queue/ptp")[0], /^2 .*leads to no run/);
  assert.match(told('[b](?k=1 "end")')[0], /^1 .*leads to no run/);
  assert.match(told("[b](#queue/ptp?k=1 “end”)")[0], /^1 .*leads to no run/);
  assert.match(told('[b](#queue/ptp "end")')[0], /^1 a step begins with a heading/);
  assert.match(told('# A\n[b](#queue/ptp "end")\n[c](#queue/ptp "end")')[0], /^3 a step has one link/);
  assert.match(told("\n??? A\n    - [ ] b\n    - [ ] c\n")[0], /^2 a question has .* This one has \[ \] \[ \]\./);
  assert.deepEqual(told("A `[b](c)` in code, and [d](?k=1#measures)."), []);

  const goal = first("all-red failed");
  assert.match(mistakeIn(goal, run({}))?.text ?? "", /cannot show “all-red failed”.*: all-read\./);
  assert.equal(mistakeIn(goal, run({}))?.line, 2);
  assert.equal(mistakeIn(first("moment 1, end, commit=*, all-read held"), run({})), null);
  assert.equal(mistakeIn(goal, run({}, {}, "queue/kafka")), null, "only its lab can tell");
});

test("choices that would be shown as text, the right one marked, are a mistake", () => {
  const lines = (/** @type {string} */ text) => readPath(text, isLab).mistakes.map(({ line }) => line);
  for (const sign of ["\t-", "  -", "-", "    *", "    1."]) assert.deepEqual(lines(`# A\n??? Who?\n${sign} [ ] All\n${sign} [X] One`), [4], sign);
  assert.deepEqual(lines("??? Who,\n    then?\n    - [x] One\n    - [ ] All"), [3]);
  assert.deepEqual(lines("??? Who?\n    - [x] One\n    - [ ] All\n\n- [x](#queue/ptp)\n- [ ] Read this"), []);
});

const read = (/** @type {string} */ name) => readFileSync(new URL(`lessons/${name}`, import.meta.url), "utf8");

test("our own paths have no mistakes, and the same steps in both languages", () => {
  const labs = readdirSync(new URL("lessons/en", import.meta.url)).map((name) => name.replace("-", "/").replace(".md", ""));
  for (const [family, through] of Object.entries(paths)) {
    const [english, chinese] = ["en", "zh"].map((lang) => readPath(read(`${lang}/path-${family}.md`), (name) => labs.includes(name)));
    assert.deepEqual([english.mistakes, chinese.mistakes], [[], []], family);
    assert.deepEqual(stepsOf(english).map(({ goal }) => goal?.lab), through);
    const shape = (/** @type {import("./path.js").Path} */ path) => stepsOf(path).map(({ goal, right, choices }) => [{ ...goal, line: 0 }, right, choices.length]);
    assert.deepEqual(shape(chinese), shape(english));
  }
});

test("in a course that keeps marks, a path is a lesson like any other", () => {
  assert.equal(writeMarked('[a](#queue/ptp?k=1 "end") and "b" (c "d")', []), '[a](#queue/ptp?k=1) and "b" (c "d")');
});

test("there the mistakes are told that spoil marks, and give no answer away", () => {
  const above = (/** @type {string} */ text) => writeMarked("", readPath(text, isLab).mistakes).trim();
  assert.equal(above("??? Who?\n    - [x] One\n    - [ ] All\n    - [x] None"), "**Line 1:** a question has two to nine choices, and one of them is right: - [x].");
  assert.match(above("??? Who?\n    - [ ]One\n    - [x]All"), /^\*\*Line 1:\*\* a question has/);
  assert.match(above("??? Who?\n- [ ] One\n- [x] All"), /^\*\*Line 3:\*\* this is shown as text/);
  assert.match(above("??? Who? - [ ] One - [x] All"), /^\*\*Line 1:\*\* this is shown as text/, "as Prettier leaves it");
  assert.equal(above('??? Was it hard?\n    - [ ] Yes\n    - [ ] No\n\n[a](https://example.org) [b](#queue/ptp "end")'), "");
});

test("two languages in which the same answers make another mark are a mistake", () => {
  const [one, two] = ["??? Who?\n    - [x] One\n    - [ ] All\n", "??? Who?\n    - [ ] All\n    - [x] One\n"];
  const lines = (/** @type {string} */ text, /** @type {string} */ other) => mistakesBetween(text, other).map(({ line }) => line);
  assert.deepEqual(lines(one + two, `# A\n\n${one}\n${two}`), []);
  assert.deepEqual(lines(one + two, one + one), [4]);
  assert.deepEqual(lines(one + two, two + one), [1]);
  assert.deepEqual(lines(one + two, one), [4]);
  assert.deepEqual(lines(one, one + two), [3]);
  assert.deepEqual(lines(`<!--\n${one}-->\n${one}`, one), [6], "a comment keeps its place");
});

test("steps that were done stay done when one is put into a comment", () => {
  const step = '# A\n[Play](#queue/ptp "end")\n';
  for (const comment of [`<!--\n${step}-->\n`, `<!-- ${step.trimEnd()} -->\n`]) {
    const text = step + comment + step + step;
    const done = (/** @type {string} */ kept) => stepsDone(kept, readPath(withoutComments(text), isLab), readPath(uncommented(text), isLab));
    assert.deepEqual(["", "1/4", "2/4", "3/4", "4/4", "2/3", "5/6", "2"].map(done), [0, 1, 1, 2, 3, 2, 3, 2]);
  }
});

test("an answer that lists links is no guess, and no mistake", () => {
  const path = readPath('# A\n??? What else?\n    - [Kafka](#queue/kafka)\n\n[Play](#queue/ptp "end")', isLab);
  assert.deepEqual(path.mistakes, []);
  assert.equal(path.sections[0].question, "");
});

test("a guess has the choices that the page would show", () => {
  const step = (/** @type {string} */ below) => {
    const path = readPath(`# A\n??? Who?\n${below}\n\n[b](#queue/ptp "end")`, isLab);
    const [{ choices, right, why }] = stepsOf(path);
    return [choices, right, why.join("\n").trim(), path.mistakes.length];
  };
  assert.deepEqual(step("\n    - [ ] All\n    - [x] One\n\n    They share."), [["All", "One"], 1, "They share.", 0]);
  assert.deepEqual(step("    - [ ] All\n    - [x] One\n    They share."), [["All", "One"], 1, "They share.", 0]);
  assert.deepEqual(step("    - [ ]全部\n    - [x]一个"), [["[ ]全部", "[x]一个"], -1, "", 1]);
});
