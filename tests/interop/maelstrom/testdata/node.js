// node.js TASK [wrong]: the tasks, for Node.
import { createInterface } from "node:readline";

const [task, wrong] = process.argv.slice(2);
let me = "";
/** @type {string[]} */
let nodes = [];
let sent = 0;
let given = 0;
/** @type {Map<number, (body: any) => void>} */
const answers = new Map();
/** @type {Set<number>} */
const seen = new Set();
/** @type {Record<string, number>} */
const parts = {};
/** @type {Record<string, number[]>} */
const logs = {};
/** @type {Record<string, number>} by log: the offset that was committed */
const committed = {};

/** @param {string} dest @param {object} body */
const send = (dest, body) => console.log(JSON.stringify({ src: me, dest, body }));

/**
 * The answer; null if another node gives none within a second. A service is never cut off,
 * and is waited for: a cas that was only late would append twice.
 * @param {string} dest @param {object} body @returns {Promise<any>}
 */
const rpc = (dest, body) =>
  new Promise((resolve) => {
    const id = ++sent;
    answers.set(id, resolve);
    if (dest !== "lin-kv") setTimeout(() => resolve(null), 1000);
    send(dest, { ...body, msg_id: id });
  });

const others = () => nodes.filter((n) => n !== me);

/** @param {number} message */
const spread = (message) => {
  for (const n of others()) {
    (async () => {
      while (!(await rpc(n, { type: "hear", message })));
    })();
  }
};

/** @param {string} key @returns {Promise<number[]>} */
const stored = async (key) => (await rpc("lin-kv", { type: "read", key })).value ?? [];

/** @param {string} key @param {number} message */
const append = async (key, message) => {
  if (wrong) return (logs[key] ??= []).push(message) - 1;
  for (;;) {
    const log = await stored(key);
    const answer = await rpc("lin-kv", { type: "cas", key, from: log, to: [...log, message], create_if_not_exists: true });
    if (answer.type === "cas_ok") return log.length;
  }
};

/** @type {Record<string, (body: any, src: string) => any>} */
const handlers = {
  init: (body) => {
    me = body.node_id;
    nodes = body.node_ids;
    if (task === "counter") setInterval(() => others().forEach((n) => send(n, { type: "part", value: parts[me] ?? 0 })), 200);
  },
  echo: (body) => ({ echo: wrong ? body.echo + "!" : body.echo }),
  generate: () => ({ id: wrong ? ++given : [me, ++given] }),
  broadcast: (body) => {
    if (!seen.has(body.message) && !wrong) spread(body.message);
    seen.add(body.message);
  },
  hear: (body) => void seen.add(body.message),
  add: (body) => void (parts[me] = (parts[me] ?? 0) + body.delta),
  part: (body, src) => void (parts[src] = wrong ? 0 : body.value),
  read: () => (task === "broadcast" ? { messages: [...seen] } : { value: Object.values(parts).reduce((a, b) => a + b, 0) }),
  send: async (body) => ({ offset: await append(body.key, body.msg) }),
  poll: async (body) => {
    /** @type {Record<string, number[][]>} */
    const msgs = {};
    for (const [key, from] of Object.entries(body.offsets)) {
      const log = wrong ? (logs[key] ?? []) : await stored(key);
      msgs[key] = log.map((message, i) => [i, message]).slice(from);
    }
    return { msgs };
  },
  commit_offsets: (body) => void Object.assign(committed, body.offsets),
  list_committed_offsets: () => ({ offsets: committed }),
};

createInterface({ input: process.stdin }).on("line", async (line) => {
  const { src, body } = JSON.parse(line);
  if (body.in_reply_to) {
    answers.get(body.in_reply_to)?.(body);
    return;
  }
  const said = await handlers[body.type]?.(body, src);
  if (body.msg_id) send(src, { in_reply_to: body.msg_id, type: body.type + "_ok", ...said });
});
