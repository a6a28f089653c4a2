// What the code of a node finds around it. The host calls begin for each node, with the
// code as a function, and then handle and wake. What else is done for each message is the
// host's (messages.go): Go does it several times faster.
(function (host, world) {
  "use strict";
  const { parse, stringify } = JSON;
  const { getOwnPropertyDescriptor, getPrototypeOf, defineProperty, keys } = Object;
  const { isArray } = Array;
  const { apply } = Reflect;
  const { pow } = Math;
  const { settle, send: post } = host;
  const { forEach: eachOfMap } = Map.prototype;
  const { forEach: eachOfSet } = Set.prototype;

  // Nothing outside of the run, and no code that is made of strings.
  for (const f of [function () {}, function* () {}, async () => {}]) defineProperty(getPrototypeOf(f), "constructor", { value: undefined });
  for (const name of ["Date", "Proxy", "WeakRef", "FinalizationRegistry", "Function", "eval", "globalThis"]) delete world[name];

  const maxCells = 40;
  const noID = undefined; // nobody waits for an answer

  /** A value in a few letters. It runs no code of the node: to look changes nothing. */
  const brief = (value, depth = 0) => {
    if (typeof value === "string") return depth ? stringify(value) : value;
    if (typeof value === "function") return "ƒ";
    if (value === null || typeof value !== "object") return String(value);
    if (value instanceof Promise) return "Promise";
    if (value instanceof Error) return `${brief(own(value, "name") ?? own(getPrototypeOf(value), "name") ?? "Error")}: ${brief(own(value, "message") ?? "")}`;
    if (depth > 2) return "…";
    const { size, cells } = contents(value, depth + 1);
    const list = (size > cells.length ? "…, " : "") + cells.join(", ");
    return isArray(value) ? `[${list}]` : `{${list}}`;
  };

  const own = (object, key) => getOwnPropertyDescriptor(object, key)?.value;

  /** How many items an array, a set, a map or an object has, and the last ones. Going through it counts as work. */
  const contents = (value, depth) => {
    const found = [];
    let all = isArray(value) ? value : found;
    if (value instanceof Map) apply(eachOfMap, value, [(v, k) => found.push(`${brief(k, depth)}: ${brief(v, depth)}`)]);
    else if (value instanceof Set) apply(eachOfSet, value, [(v) => found.push(brief(v, depth))]);
    else if (isArray(value)) for (let i = Math.max(0, value.length - maxCells); i < value.length; i++) found.push(brief(own(value, i), depth));
    else {
      all = host.made(keys(value));
      for (const key of all.slice(-maxCells)) found.push(`${key}: ${brief(own(value, key), depth)}`);
    }
    return { size: all.length, cells: host.made(found).slice(-maxCells) };
  };

  const send = (to, body) => post(to, body);
  // Two calls deep: that decides how many questions an endless recursion asks, and so the digest of its link.
  const ask = (to, body, within) => host.ask(to, body, within);
  const rpc = (to, body, within = 1000) => ask(to, body, within);
  const after = (ms, f) => void host.after(ms, f);
  const every = (ms, f) => {
    const again = () => {
      host.after(ms, again);
      f();
    };
    host.after(ms, again);
  };

  /** What the code calls for x ** y. */
  const power = (x, y) => (typeof x === "bigint" || typeof y === "bigint" ? x ** y : pow(x, y));

  const fail = (from, id, error) => {
    if (error !== null && typeof error === "object" && typeof error.code === "number") {
      settle(from, id, { type: "error", code: error.code, text: String(error.text ?? "") });
      return;
    }
    host.threw(String(error), String(error?.stack ?? ""));
    settle(from, id, { type: "error", code: 13, text: String(error) });
  };
  /** Settles what a promise comes to. Its callers try settle first, which saves most messages a call. */
  const later = (from, id, promise) => promise.then((v) => settle(from, id, v)).catch((e) => fail(from, id, e));

  return {
    /** Returns the node's state. */
    begin(code, me, nodes) {
      const state = {};
      const on = (type, handler) => void host.on(type, handler);
      const log = (...all) => host.log(all.map((v) => brief(v)).join(" "));
      try {
        const value = code(host.tick, host.made, host.filled, power, me, nodes, state, on, send, rpc, after, every, host.now, log);
        if (!settle("", noID, value)) later("", noID, value);
      } catch (error) {
        fail("", noID, error);
      }
      return state;
    },
    handle(handler, body, from, id) {
      try {
        const value = handler(body, from);
        if (!settle(from, id, value)) later(from, id, value);
      } catch (error) {
        fail(from, id, error);
      }
    },
    wake(f) {
      try {
        const value = f();
        if (!settle("", noID, value)) later("", noID, value);
      } catch (error) {
        fail("", noID, error);
      }
    },
    refuse: (type, from, id) => fail(from, id, { code: 10, text: `there is no on("${type}", ...)` }),
    /** A promise has failed, and nobody waited for it. */
    missed: (error) => fail("", noID, error),
    look: (state) => stringify(keys(state).map((name) => {
      const value = own(state, name);
      const many = value !== null && typeof value === "object" && !(value instanceof Promise || value instanceof Error);
      return many ? { name, ...contents(value, 1) } : { name, size: 1, cells: [brief(value)] };
    })),
    /** A body that the host does not read itself. */
    read(text) {
      const body = parse(text);
      const { type, msg_id, in_reply_to } = body;
      return [body, type, msg_id, in_reply_to];
    },
    brief,
    stringify,
    withField: (body, name, value) => ({ ...body, [name]: value }),
    /** Why a question fails that has waited for long enough. */
    silence: (to, within) => ({ code: 0, text: `no answer from ${to} within ${within} ms` }),
  };
});
