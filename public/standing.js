// How far somebody is with a lesson, and what mark that makes.

import { questionsAsked } from "./comments.js";

/**
 * @typedef {object} Standing
 * @property {string} answers a digit for each question, 0 for none yet: as ui/questions.go has them
 * @property {boolean} done it has been reported as done
 */

/**
 * @typedef {object} Mark
 * @property {boolean} done all questions are answered; without any, the run has been played to its end
 * @property {number} [score] from 0 to 1, where it counts and something is answered
 * @property {boolean} [passed] when it is done, if there is a score to pass with
 */

/** A standing as a platform keeps it between two visits. @param {Standing} standing */
export const writeStanding = ({ answers, done }) => answers + (done ? " done" : "");

/** @param {string} text @returns {Standing} */
export function readStanding(text) {
  const [answers, done] = text.split(" ");
  return { answers: /^\d*$/.test(answers) ? answers : "", done: done === "done" };
}

/** @param {string} answers @param {number} question from 1 @param {number} choice */
export const withAnswer = (answers, question, choice) =>
  answers.padEnd(question, "0").replace(/\d/g, (digit, at) => (at === question - 1 ? String(choice) : digit));

/** The first answers, and the others where those have none. @param {string} first @param {string} others */
export const joinAnswers = (first, others) => first.padEnd(others.length, "0").replace(/0/g, (none, at) => others[at] ?? none);

/** @param {string} answers */
export const countAnswers = (answers) => answers.replaceAll("0", "").length;

/**
 * The right choices of a lesson's questions, by their places: a digit for each, as in
 * the answers. It is 0 where no choice is right. A question in a comment has a hyphen.
 * @param {string} lesson in Markdown
 */
export function rightChoices(lesson) {
  /** @type {number[]} */
  const digits = [];
  for (const { place, right } of questionsAsked(lesson)) digits[place] = right + 1;
  return Array.from(digits, (digit) => digit ?? "-").join("");
}

/**
 * @param {string} answers @param {string} right
 * @param {{ graded: boolean, played: boolean, pass: number }} how pass is the score to pass with, NaN for none
 * @returns {Mark}
 */
export function judge(answers, right, { graded, played, pass }) {
  if (right === "") return { done: played };
  const asked = right.replaceAll("-", "");
  const answered = [...right].filter((choice, i) => choice !== "-" && Number(answers[i])).length;
  const done = answered >= asked.length;
  const points = countAnswers(asked);
  if (!graded || !points || !answered) return { done }; // to have looked in is no 0 in the gradebook
  const share = [...right].filter((choice, i) => choice !== "0" && answers[i] === choice).length / points;
  // Rounded before it is judged: a platform refuses a "failed" whose score reaches its pass mark.
  const score = Number(share.toFixed(4));
  return { done, score, passed: done && !isNaN(pass) ? score >= pass : undefined };
}
