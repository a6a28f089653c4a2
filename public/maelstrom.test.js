import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { forMaelstrom } from "./maelstrom.js";

test("code saved for Maelstrom speaks its protocol by itself", async () => {
  const dir = await mkdtemp(path.join(tmpdir(), "node-"));
  const file = path.join(dir, "node.cjs");
  await writeFile(file, forMaelstrom('on("echo", async (body) => { rpc("n1", {}, 0); after(0, () => { throw { code: 13 }; }); await new Promise((done) => after(5, done)); return { type: "echo_ok", echo: `${me} of ${nodes.length}: ${body.echo}` }; }); on("time", () => ({ now: now() }));'));
  const before = Date.now();
  const program = spawn(process.execPath, [file], { stdio: ["pipe", "pipe", "inherit"] });
  const lines = createInterface({ input: program.stdout })[Symbol.asyncIterator]();
  const ask = async (/** @type {object} */ body) => {
    program.stdin.write(`${JSON.stringify({ src: "c1", dest: "n0", body })}\n`);
    for (;;) {
      const said = JSON.parse((await lines.next()).value);
      if (said.dest === "c1") return said;
    }
  };
  assert.deepEqual(await ask({ type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0", "n1"] }), { src: "n0", dest: "c1", body: { type: "init_ok", in_reply_to: 1 } });
  assert.deepEqual((await ask({ type: "echo", msg_id: 2, echo: "hi" })).body, { type: "echo_ok", echo: "n0 of 2: hi", in_reply_to: 2 });
  assert.deepEqual((await ask({ type: "read", msg_id: 3 })).body, { type: "error", code: 10, text: 'there is no on("read", ...)', in_reply_to: 3 });
  assert.ok((await ask({ type: "time", msg_id: 4 })).body.now >= before, "the clock begins anew with each program");
  program.stdin.end();
  await once(program, "exit");
  await rm(dir, { recursive: true });
});

/** The bodies with which saved code answers these, which come from c1. @param {string} code @param {object[]} bodies */
async function answers(code, bodies) {
  const dir = await mkdtemp(path.join(tmpdir(), "node-"));
  const file = path.join(dir, "node.cjs");
  await writeFile(file, forMaelstrom(code));
  const input = bodies.map((body) => `${JSON.stringify({ src: "c1", dest: "n0", body })}\n`).join("");
  const said = spawnSync(process.execPath, [file], { input, encoding: "utf8" }).stdout.split("\n").filter(Boolean).map((line) => JSON.parse(line).body);
  await rm(dir, { recursive: true });
  return said;
}

const init = { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0", "n1"] };

test("saved code may do with its names and a request's body what it may in the page", async () => {
  const code = 'nodes = nodes.filter((n) => n !== me); state = { nodes }; on("others", (body) => { delete body.msg_id; return state; });';
  const said = await answers(code, [init, { type: "others", msg_id: 2 }, { type: "others", msg_id: 0 }]);
  assert.deepEqual(said, [{ type: "init_ok", in_reply_to: 1 }, { nodes: ["n1"], in_reply_to: 2 }, { nodes: ["n1"], in_reply_to: 0 }]);
});

test("what saved code throws is answered as in the page", async () => {
  const thrown = [{ code: 20 }, { code: 22, text: "no" }, { code: "20" }, null].map((what) => ({ type: "throw", msg_id: 2, what }));
  const said = await answers('on("throw", (body) => { throw body.what; });', [init, ...thrown]);
  assert.deepEqual(said.slice(1).map(({ code, text }) => [code, text]), [[20, ""], [22, "no"], [13, "[object Object]"], [13, "null"]]);
});

test("saved code passes over an answer that nobody waits for, as in the page", async () => {
  const late = { type: "gossip_ok", msg_id: 7, in_reply_to: 7 }; // as return { ...body, type: "gossip_ok" } makes it
  assert.deepEqual(await answers("", [init, late]), [{ type: "init_ok", in_reply_to: 1 }]);
});

test("saved code takes messages one at a time, as in the page, even if they come together", async () => {
  const codes = [
    'state.n = 0; on("next", () => { state.n++; return state; });',
    'let last = 0; const read = async () => last; on("next", async () => ({ n: (last = (await read()) + 1) }));',
  ];
  for (const code of codes) {
    const said = await answers(code, [init, { type: "next", msg_id: 2 }, { type: "next", msg_id: 3 }]);
    assert.deepEqual(said.slice(1).map(({ n }) => n), [1, 2], code);
  }
});

test("saved code does not use a msg_id again after a restart", async () => {
  const firstID = async () => (await answers('rpc("n1", {}, 0);', [init]))[0].msg_id;
  assert.ok((await firstID()) < (await firstID()));
});
