// Comments in a teacher's lesson: those of HTML, and those in fenced code, which look like headings.

import { questionsIn } from "./choices.js";

const fenced = /^ *(?<fence>```+|~~~+)[^`\n]*\n(?:[^]*?\n)?? *\k<fence>[`~]* *$/;
const fencedOrComment = new RegExp(`${fenced.source}|^<!--[^]*?-->`, "gm");

/**
 * A lesson without the comments of HTML that begin a line. One in fenced code gets a space
 * before its #, so that it is no heading. All lines keep their numbers.
 * @param {string} lesson
 */
export const withoutComments = (lesson) =>
  lesson.replace(fencedOrComment, (part) => (part.startsWith("<!--") ? part.replace(/[^\n]/g, "") : part.replace(/^( *)#/gm, "$1 #")));

/**
 * The questions that are asked, each with the place at which its answer is kept, from 0.
 * A question in a comment keeps its place: students may have answered those behind it.
 * @param {string} lesson
 */
export function questionsAsked(lesson) {
  const asked = questionsIn(withoutComments(lesson));
  const lines = [...new Set([...questionsIn(lesson), ...asked].map(({ line }) => line))];
  return asked.map((question) => ({ ...question, place: lines.indexOf(question.line) }));
}
