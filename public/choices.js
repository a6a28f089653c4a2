// The choices of a lesson's questions, for marks and for guesses. The page shows them by
// ui/markdown.go, so both are tested with the cases in ui/testdata/choices.json.

/**
 * @typedef {object} Choice
 * @property {string} box "[ ]", or "[x]" for a right one; "" if it has none
 * @property {string} words in one line
 */

/**
 * The choices below a line, none if that is no question or its answer begins otherwise.
 * @param {string[]} lines @param {number} question the line's place
 * @returns {{choices: Choice[], end: number}} end is the place of the line behind them
 */
export function choicesOf(lines, question) {
  /** @type {Choice[]} */
  const choices = [];
  let end = question + 1;
  if (!lines[question].startsWith("??? ")) return { choices, end };
  while (lines[end]?.trim() === "") end++;
  if (!/^ {4}- \[(?![^\]]*\]\()/.test(lines[end] ?? "")) return { choices, end }; // a box, and no link
  while (/^ {4}- ./.test(lines[end] ?? "")) {
    let text = lines[end++].slice(6);
    while (/^ {6}\s*\S/.test(lines[end] ?? "")) text += ` ${lines[end++].trim()}`;
    const [begin = "", box = ""] = /^(\[[^\]]*\]) /.exec(text) ?? [];
    choices.push({ box: box.toLowerCase(), words: text.slice(begin.length) });
  }
  return { choices, end };
}

/** The place of the right one, -1 if there is none. @param {Choice[]} choices */
export const rightOf = (choices) => choices.findIndex(({ box }) => box === "[x]");

/** @param {string} lesson */
export const linesOf = (lesson) => lesson.split(/\r?\n/);

/** The questions with choices: the line of each, from 1, and the place of its right choice. @param {string} lesson */
export const questionsIn = (lesson) =>
  linesOf(lesson).flatMap((_, i, lines) => {
    const { choices } = choicesOf(lines, i);
    return choices.length > 0 ? [{ line: i + 1, right: rightOf(choices) }] : [];
  });

/**
 * A lesson with its answers indented by four spaces, where it has a tab, for example, or two spaces.
 * One that has choices by four spaces stays as it is: answers are kept by their questions'
 * places, and a further question would move those that students have given.
 * @param {string} lesson
 */
export function reindented(lesson) {
  if (questionsIn(lesson).length > 0) return lesson;
  const lines = linesOf(lesson);
  let indent = ""; // of the answer at hand
  let behindQuestion = false;
  for (const [i, line] of lines.entries()) {
    if (line.trim() === "") continue;
    const text = line.trimStart();
    const space = line.slice(0, -text.length);
    if (behindQuestion || !space) indent = space;
    behindQuestion = line.startsWith("??? ");
    if (indent && space.startsWith(indent)) lines[i] = `    ${space.slice(indent.length).replace(/[^ ]/g, "  ")}${text}`;
  }
  return lines.join("\n");
}
