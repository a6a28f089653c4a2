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

test("a comment moves no question's place", () => {
  const choices = "    - [ ] One\n    - [x] Two\n";
  const places = (/** @type {string} */ first) => questionsAsked(`${first}??? Last\n${choices}`).map(({ place }) => place);
  const first = `??? First\n\n${choices}`;
  assert.deepEqual(places(`<!--\n${first}-->\n`), [1]);
  assert.deepEqual(places(`<!-- ${first.trimEnd()} -->\n`), [1], "as an editor puts it around the selected lines");
  assert.deepEqual(places(first.replace(/(.*)\n/g, "<!-- $1 -->\n")), [1], "or around each of them");
  assert.deepEqual(places(`??? First\n<!-- a note -->\n${choices}`), [0, 1]);
  assert.deepEqual(places(`??? First\n<!-- ??? Its old words -->\n${choices}`), [0, 1]);
});

test("nor where answers are indented by two spaces", () => {
  const lesson = "<!-- ??? A\r\n  - [x] One\r\n  - [ ] Two -->\r\n??? B\r\n<!-- a note -->\r\n  - [ ] One\r\n  - [x] Two\r\n";
  assert.deepEqual(questionsAsked(lesson), [{ line: 4, right: 1, place: 1 }]);
});
