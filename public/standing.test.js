import assert from "node:assert/strict";
import { test } from "node:test";
import { countAnswers, judge, readStanding, rightChoices, withAnswer, writeStanding } from "./standing.js";

const lesson = `# A lesson
- [x] no question

??? How many?
    - [ ] Few
    - [x] Many

    Count them.

??? A guess?
    Its answer.

??? Who begins?
    - [x] One
    - [ ] All
`;

test("the right choices are those of the questions that have some", () => {
  assert.equal(rightChoices(lesson), "21");
  assert.equal(rightChoices(lesson.replaceAll("    ", "\t")), "21");
  assert.equal(rightChoices("# None\n\n??? A guess?\n    Its answer.\n"), "");
});

test("a question without a right choice keeps its place, is answered like the others, and gives no points", () => {
  const right = rightChoices(`??? Do you like it?\r\n    - [ ] Yes\r\n    - [ ] No\r\n\r\n${lesson}`);
  assert.equal(right, "021");
  const graded = { graded: true, played: false, pass: 0.6 };
  assert.deepEqual(judge("121", right, graded), { done: true, score: 1, passed: true });
  assert.deepEqual(judge("02", right, graded), { done: false, score: 0.5, passed: undefined });
  assert.deepEqual(judge("12", "00", graded), { done: true });
});

test("a question in a comment keeps its place, and neither has to be answered nor counts", () => {
  const right = rightChoices(`<!--\n??? Old?\n    - [x] Yes\n    - [ ] No\n-->\n${lesson}`);
  assert.equal(right, "-21");
  const graded = { graded: true, played: false, pass: NaN };
  for (const answers of ["021", "221"]) assert.deepEqual(judge(answers, right, graded), { done: true, score: 1, passed: undefined });
  assert.deepEqual(judge("12", right, graded), { done: false, score: 0.5, passed: undefined });
  assert.deepEqual(judge("1", right, graded), { done: false });
});

test("an answer to a last question that is now in a comment stands in for no other", () => {
  const right = rightChoices(`${lesson}\n<!--\n??? Old?\n    - [x] Yes\n    - [ ] No\n-->\n`);
  assert.deepEqual(judge("201", right, { graded: true, played: false, pass: 0.6 }), { done: false, score: 0.5, passed: undefined });
});

test("choices are counted as the page shows them", () => {
  assert.equal(rightChoices("??? What was done?\n    All this:\n\n    - [x] Sent\n"), "", "an answer that opens with a click");
  assert.equal(rightChoices("??? Who?\n\n    - [ ] One\n      of them\n    - Two\n    - [X] All\n"), "3");
  assert.equal(rightChoices("??? Who?\n    - [ ] One\n    - [ ] Two\n\n    Done:\n\n    - [x] Sent\n"), "0");
});

test("a standing comes back as it was kept, and nonsense is none", () => {
  for (const standing of [{ answers: "", done: false }, { answers: "201", done: false }, { answers: "21", done: true }]) {
    assert.deepEqual(readStanding(writeStanding(standing)), standing);
  }
  assert.deepEqual(readStanding("bookmark=4 done"), { answers: "", done: true });
});

test("answers come in any order", () => {
  assert.equal(withAnswer("", 3, 2), "002");
  assert.equal(withAnswer("002", 1, 1), "102");
  assert.equal(countAnswers("102"), 2);
});

test("the mark is the share of right answers, once all are given", () => {
  const graded = { graded: true, played: false, pass: 0.6 };
  assert.deepEqual(judge("", "21", graded), { done: false });
  assert.deepEqual(judge("2", "21", graded), { done: false, score: 0.5, passed: undefined });
  assert.deepEqual(judge("22", "21", graded), { done: true, score: 0.5, passed: false });
  assert.deepEqual(judge("21", "21", graded), { done: true, score: 1, passed: true });
  assert.deepEqual(judge("22", "21", { ...graded, pass: NaN }), { done: true, score: 0.5, passed: undefined });
  assert.deepEqual(judge("22", "21", { ...graded, graded: false }), { done: true });
  assert.deepEqual(judge("", "", { ...graded, played: true }), { done: true });
});

test("the score that is reported is the one that passes or fails", () => {
  const graded = { graded: true, played: false };
  assert.deepEqual(judge("212", "211", { ...graded, pass: 0.6667 }), { done: true, score: 0.6667, passed: true });
  assert.deepEqual(judge("212", "211", { ...graded, pass: 0.67 }), { done: true, score: 0.6667, passed: false });
});

test("an answer that lists links has no choices", () => {
  assert.equal(rightChoices(`??? What next?\n    - [Kafka](#queue/kafka)\n\n${lesson}`), "21");
});
