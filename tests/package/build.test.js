// build.sh in other people's shells. It needs no build.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

test("CDPATH adds nothing to what build.sh prints", () => {
  const { dir, base } = path.parse(fileURLToPath(new URL("../..", import.meta.url)));
  const out = execFileSync("bash", [`${base}/build.sh`, "help"], { cwd: dir, env: { ...process.env, CDPATH: "." }, encoding: "utf8" });
  assert.match(out, /^Usage/);
});

/** A folder with nothing but a copy of one script, so that nothing can be built. @param {import("node:test").TestContext} t @param {string} script */
function folderWith(t, script) {
  const dir = mkdtempSync(path.join(tmpdir(), "grapevine-"));
  t.after(() => rmSync(dir, { recursive: true }));
  cpSync(new URL(`../../${script}`, import.meta.url), path.join(dir, script));
  return dir;
}

test("CDPATH does not lead .ci/run into another project", (t) => {
  const cwd = folderWith(t, ".ci/run");
  mkdirSync(`${cwd}/other/.ci`, { recursive: true });
  writeFileSync(`${cwd}/build.sh`, "#!/bin/sh\necho ours\n", { mode: 0o755 });
  assert.equal(execFileSync("bash", [".ci/run"], { cwd, env: { ...process.env, CDPATH: `${cwd}/other` }, encoding: "utf8" }), "ours\n");
});

test("-help is not taken for a name to write to", (t) => {
  const cwd = folderWith(t, "build.sh");
  for (const args of [["site", "-help"], ["binary", "--help"], ["shots", "-h"]]) {
    assert.match(execFileSync("bash", ["build.sh", ...args], { cwd, encoding: "utf8" }), /^Usage/);
  }
});

test("the labs are listed again when a change that broke the listing is undone", (t) => {
  const cwd = folderWith(t, "build.sh");
  mkdirSync(`${cwd}/build`);
  // The engine is a shell script here.
  writeFileSync(`${cwd}/node`, '#!/bin/sh\nshift\nexec sh "$@"\n', { mode: 0o755 });
  const list = (/** @type {string} */ engine) => {
    writeFileSync(`${cwd}/build/engine.wasm`, engine);
    execFileSync("bash", ["-c", "source ./build.sh help; PATH=$PWD:$PATH; list_labs"], { cwd });
  };
  list("echo $1");
  assert.throws(() => list("exit 2"));
  list("echo $1");
  assert.equal(readFileSync(`${cwd}/build/catalogue.cbor`, "utf8"), "catalogue\n");
});
