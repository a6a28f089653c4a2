// What import "grapevine" asks of the package's program. It needs no build: a program
// that tells its link stands in.
import assert from "node:assert/strict";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

test("a student's code in a link stays under another script, and the link's faults go", async (t) => {
  const dir = mkdtempSync(path.join(tmpdir(), "grapevine-link-"));
  t.after(() => rmSync(dir, { recursive: true }));
  copyFileSync(fileURLToPath(new URL("../../npm/index.mjs", import.meta.url)), path.join(dir, "index.mjs"));
  writeFileSync(path.join(dir, "cli.mjs"), 'console.log(JSON.stringify(process.argv[process.argv.indexOf("-link") + 1]));');
  const { run } = await import(pathToFileURL(path.join(dir, "index.mjs")).href);
  await Promise.all(["+", "%20"].map(async (space) => {
    const link = "https://host/#own/echo?seed=1&v=1&do=0s send n program a-b_C;2s crash n/0&t=1s".replaceAll(" ", space);
    const asked = new URLSearchParams(await run(link, {}, { script: "1s cut n n" }));
    assert.equal(asked.getAll("do").at(-1), "0s send n program a-b_C;1s cut n n");
  }));
});
