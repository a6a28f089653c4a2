// Comments in a teacher's lesson: those of HTML, and those in fenced code, which look like headings.

import { questionsIn, reindented } from "./choices.js";

const fenced = /^[ \t]*(?<fence>```+|~~~+)[^`\n]*\n(?:[^]*?\n)??[ \t]*\k<fence>[`~]* *$/;
const fencedOrComment = new RegExp(`${fenced.source}|^<!--[^]*?-->`, "gm");

/**
 * A lesson without the comments of HTML that begin a line. One in fenced code gets a space
 * before its #, so that it is no heading. All lines keep their numbers.
 * @param {string} lesson
 */
export const withoutComments = (lesson) =>
  lesson.replace(fencedOrComment, (part) => (part.startsWith("<!--") ? part.replace(/[^\n]/g, "") : part.replace(/^([ \t]*)#/gm, "$1 #")));

/** A lesson as the page shows it. @param {string} lesson */
export const textShown = (lesson) => reindented(withoutComments(lesson));

/** A lesson as it was before parts of it were put into comments. @param {string} lesson */
export const uncommented = (lesson) => lesson.replace(/^<!-- ?|-->/gm, "");

/**
 * The questions that are asked, each with the place at which its answer is kept, from 0.
 * Answers that are kept count the questions of the text as it is written, comments and all. So those
 * come first, and behind them any that a comment has parted from its choices.
 * @param {string} lesson
 */
export function questionsAsked(lesson) {
  const asked = questionsIn(textShown(lesson));
  const lines = [...new Set([...questionsIn(reindented(lesson)), ...asked].map(({ line }) => line))];
  return asked.map((question) => ({ ...question, place: lines.indexOf(question.line) }));
}
