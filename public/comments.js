// Comments in a teacher's lesson: those of HTML, and those in fenced code, which look like headings.

import { linesOf, questionsIn, reindented } from "./choices.js";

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
 * A question in a comment keeps its place: students may have answered those behind it.
 * @param {string} lesson
 */
export function questionsAsked(lesson) {
  const shown = textShown(lesson);
  const shownLines = linesOf(shown);
  const comments = linesOf(uncommented(lesson)).map((line, i) => (shownLines[i].trim() ? "" : line));
  const hidden = questionsIn(reindented(comments.join("\n")));
  return questionsIn(shown).map((question, i) => ({ ...question, place: i + hidden.filter(({ line }) => line < question.line).length }));
}
