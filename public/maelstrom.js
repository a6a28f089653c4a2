// What turns the code of a node into a program for Maelstrom itself: the functions that the
// code finds here, over standard input and output, for Node.

const around = `#!/usr/bin/env node
// Written in Grapevine. Run it with Maelstrom: maelstrom test -w WORKLOAD --bin THIS-FILE
"use strict";

const handlers = new Map();
const waits = new Map();
let state = {}; // the code may assign to these two, as in Grapevine
let nodes = [];
let me = "";
let asked = Date.now() * 1000; // answers from before a restart may still come

const now = () => Date.now(); // one clock for all nodes, which goes on after a restart
const log = (...all) => console.error(...all);
const on = (type, handler) => void handlers.set(type, handler);
const send = (dest, body) => console.log(JSON.stringify({ src: me, dest, body }));
const after = (ms, f) => void setTimeout(async () => f(), ms); // async: what f throws ends nothing
const every = (ms, f) => void setInterval(async () => f(), ms);
const rpc = (to, body, within = 1000) =>
  new Promise((resolve, reject) => {
    const id = ++asked;
    waits.set(id, { resolve, reject });
    send(to, { ...body, msg_id: id });
    after(within, () => waits.delete(id) && reject({ code: 0, text: "no answer from " + to }));
  });

// Maelstrom wants an answer to this, also from code that has no use for it.
on("topology", () => ({ type: "topology_ok" }));

// What fails while nobody waits for it is told, and ends nothing: as in Grapevine.
process.on("unhandledRejection", (error) => error?.code === undefined && console.error(error));

// The code begins when the node has its name.
const begin = () => {
%CODE%
};

async function receive({ src, body }) {
  const id = body.msg_id; // a handler may change the body
  const answer = (more) => id !== undefined && send(src, { ...more, in_reply_to: id });
  const wait = waits.get(body.in_reply_to);
  if (wait) {
    waits.delete(body.in_reply_to);
    if (body.type === "error") wait.reject(body);
    else wait.resolve(body);
    return;
  }
  if (body.type === "init") {
    me = body.node_id;
    nodes.push(...body.node_ids);
    begin();
    answer({ type: "init_ok" });
    return;
  }
  try {
    const handler = handlers.get(body.type);
    if (!handler && body.in_reply_to !== undefined) return; // an answer that nobody waits for
    if (!handler) throw { code: 10, text: "there is no on(" + JSON.stringify(body.type) + ", ...)" };
    const value = await handler(body, src);
    if (value !== undefined) answer(value);
  } catch (error) {
    const meant = typeof error?.code === "number";
    answer({ type: "error", code: meant ? error.code : 13, text: String(meant ? error.text ?? "" : error) });
  }
}

// Lines may come together. Each gets a turn of its own, so that its promises settle before the next: as in Grapevine.
const take = (line) => setImmediate(receive, JSON.parse(line));

// Not by require: a folder's package.json may say that its programs are modules.
import("node:readline").then((all) => all.createInterface({ input: process.stdin }).on("line", take));
`;

/** @param {string} code */
export const forMaelstrom = (code) => around.replace("%CODE%", () => code);
