import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { brotliCompressSync, constants } from "node:zlib";
import { slim, slimOf } from "./slim.mjs";

const folder = mkdtempSync(path.join(tmpdir(), "slim-"));
after(() => rmSync(folder, { recursive: true }));
const go = (/** @type {string[]} */ ...args) =>
  String(execFileSync("go", args, { cwd: fileURLToPath(new URL("testdata/trace", import.meta.url)), env: { ...process.env, GOOS: "js", GOARCH: "wasm" } }));
const node = path.join(go("env", "GOROOT").trim(), "lib/wasm/wasm_exec_node.js");
/** At the quality of ./build.sh serve; the highest takes many seconds. @param {Buffer} bytes */
const compressedSize = (bytes) => brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 6 } }).length;

test("a program is smaller, and does the same but for the lines in its traces", () => {
  const whole = path.join(folder, "whole.wasm");
  go("build", "-ldflags=-s -w", "-o", whole, "main.go");
  const bytes = readFileSync(whole);
  const slimmed = path.join(folder, "slim.wasm");
  writeFileSync(slimmed, slim(bytes));

  const run = (/** @type {string} */ file) => String(execFileSync(process.execPath, [node, file], { env: { PATH: process.env.PATH } }));
  assert.match(run(whole), /^10000\n-1\ntrue\nrecovered: as planned\nmain\.main\.func1 .*main\.go \d+\n$/);
  assert.equal(run(slimmed), "10000\n-1\ntrue\nrecovered: as planned\nmain.main.func1 ? 0\n");
  const smaller = compressedSize(readFileSync(slimmed)) / compressedSize(bytes);
  assert.ok(smaller < 0.72, `${smaller} of its size`);
  const names = ["main.deep", "runtime.lockOSThread", "fmt.Println"]; // a function; inlined in one that stays whole; inlined elsewhere
  assert.deepEqual(names.map((name) => readFileSync(slimmed).includes(name)), [true, true, false]);
  assert.deepEqual(slim(readFileSync(slimmed)), readFileSync(slimmed), "what is slim stays as it is");
});

test("what is kept of a program is used until the program changes", () => {
  const file = path.join(folder, "program.wasm");
  /** A module of one section with a name. @param {string} letter */
  const named = (letter) => Buffer.from(`\0asm\x01\0\0\0\0\x02\x01${letter}`);
  writeFileSync(file, named("a"));
  assert.deepEqual(slimOf(file), named("a"));
  writeFileSync(`${file}.slim`, "!", { flag: "a" });
  assert.deepEqual(slimOf(file), named("a!"));
  writeFileSync(file, named("b"));
  assert.deepEqual(slimOf(file), named("b"));
});
