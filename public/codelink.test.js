import assert from "node:assert/strict";
import { test } from "node:test";
import { withProgram } from "./codelink.js";

test("new code takes the place of all earlier code, also of an imported file's, and faults stay", () => {
  const link = "own/echo?seed=2&t=3s&do=0s+send+n+program+OLD;1.5s+send+n+program+FILE;2s+crash+n/0";
  assert.equal(withProgram(link, "NEW"), "own/echo?seed=2&do=0s+send+n+program+NEW;2s+crash+n/0");
});
