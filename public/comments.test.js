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
  assert.deepEqual(places(`<!--\n??? First\n${choices}-->\n`), [1]);
  assert.deepEqual(places(`??? First\n<!-- no question with it -->\n${choices}`), [1, 0]);
});
