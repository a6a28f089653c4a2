import assert from "node:assert/strict";
import { test } from "node:test";
import { questionsAsked, withoutComments } from "./comments.js";

test("a comment in fenced code is no heading", () => {
  assert.equal(withoutComments("```sh\n# a\n```\n# B\n~~~\n~~~\n# C\n~~~\n## d\n~~~"), "```sh\n # a\n```\n# B\n~~~\n~~~\n# C\n~~~\n ## d\n~~~");
  assert.equal(withoutComments("    ```\r\n    # a\r\n    ```\r\n"), "    ```\r\n     # a\r\n    ```\r\n");
});

test("a comment of HTML leaves empty lines", () => {
  assert.equal(withoutComments("<!-- # A\n```\n-->\n# B\n<!-- c -->D\n```"), "\n\n\n# B\nD\n```");
});

test("what is not closed, or is code, stays", () => {
  for (const lesson of ["```\n# A", "<!--\n# A", "```a```\n# A\n```", "```\n<!-- a -->\n```", "`<!--` and `-->`"]) assert.equal(withoutComments(lesson), lesson);
});

test("leaving a comment out moves no answer that is kept", () => {
  const choices = "    - [ ] One\n    - [x] Two\n";
  const placeOfLast = (/** @type {string} */ first) => questionsAsked(`${first}??? Last\n${choices}`).at(-1)?.place;
  const first = `??? First\n\n${choices}`;
  assert.equal(placeOfLast(`<!--\n${first}-->\n`), 1);
  assert.equal(placeOfLast(`<!--\n??? A --> B?\n${choices}-->\n`), 1);
  assert.equal(placeOfLast(`<!-- ${first.trimEnd()} -->\n`), 0, "as it is written, that is no question");
  assert.equal(placeOfLast(`??? First\n<!-- a note -->\n${choices}`), 0, "nor is that");
});

test("nor where answers are indented by two spaces", () => {
  const lesson = "<!--\r\n??? A\r\n  - [x] One\r\n  - [ ] Two\r\n-->\r\n??? B\r\n  - [ ] One\r\n  - [x] Two\r\n";
  assert.deepEqual(questionsAsked(lesson), [{ line: 6, right: 1, place: 1 }]);
});
