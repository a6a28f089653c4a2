// build.sh in other people's shells. It needs no build.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

test("CDPATH adds nothing to what build.sh prints", () => {
  const { dir, base } = path.parse(fileURLToPath(new URL("../..", import.meta.url)));
  const out = execFileSync("bash", [`${base}/build.sh`, "help"], { cwd: dir, env: { ...process.env, CDPATH: "." }, encoding: "utf8" });
  assert.match(out, /^Usage/);
});
