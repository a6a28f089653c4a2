import assert from "node:assert/strict";
import { test } from "node:test";
import "codemirror"; // before there is a document: it would look into it
import { encodeCommand } from "./draw/commands.js";
import { decode } from "./draw/frames.js";

Object.assign(globalThis, { location: {}, document: { adoptedStyleSheets: [] }, window: { CSSStyleSheet: class { replaceSync() {} } } });
const { Editor } = await import("./editor.js");
const { query } = await import("./query.js");

test("after a file is imported, the editor asks once what runs, and keeps what was typed", () => {
  /** @type {string[]} */
  const asked = [];
  const editor = Object.assign(Object.create(Editor.prototype), {
    link: "own/echo?seed=1", runs: "the lab's", mine: false, view: { state: { doc: "typed" } },
    post: (/** @type {Uint8Array} */ command) => asked.push(decode(command).verb),
  });
  const hear = (/** @type {string} */ script) => editor.hear(encodeCommand({ frame: "status", link: `own/echo?seed=1&do=${script}` }));
  hear("1s+crash+n/0");
  assert.deepEqual(asked, []);
  hear("1s+crash+n/0;2s+send+n+program+FILE");
  editor.wanted = false; // the engine has answered
  hear("1s+crash+n/0;2s+send+n+program+FILE");
  assert.deepEqual(asked, ["export"]);
  assert.ok(editor.mine);
});

test("when a link gives the nodes the code that stands here, the editor no longer says that they run other code", () => {
  let told = "The nodes run other code";
  const editor = Object.assign(Object.create(Editor.prototype), {
    link: "own/echo?do=0s+send+n+program+TYPED", runs: "older", mine: true, wanted: true, view: { state: { doc: "typed" } },
    tell: (/** @type {{en: string}} */ text) => (told = text.en),
  });
  const frame = encodeCommand({ frame: "file", bytes: "typed" });
  frame[frame.length - 6] = 0x45; // in CBOR: five bytes, not a text
  editor.hear(frame);
  assert.equal(told, "All nodes run this code.");
});

test("Run gives no code to another lab that is on its way", async () => {
  Object.assign(globalThis, { location: { hash: "#own/log" }, parent: window });
  const editor = Object.assign(Object.create(Editor.prototype), { lab: "own/echo", isOpening: () => true, drafts: {}, view: { state: { doc: "typed" } }, tell() {} });
  await editor.run();
  assert.equal(location.hash, "#own/log");
});

test("a locked run's verdict is not told of code that it has refused", async (t) => {
  query.set("locked", "");
  t.after(() => query.delete("locked"));
  const link = "own/echo?program=answer";
  Object.assign(globalThis, { location: { hash: `#${link}` }, parent: window });
  let told = "";
  const editor = Object.assign(Object.create(Editor.prototype), {
    runs: "the answer", isOpening: () => false, drafts: {}, view: { state: { doc: "typed" } }, said: { propose() {} },
    tell: (/** @type {{en: string}} */ text) => (told = text.en),
  });
  await editor.run();
  editor.judge({ link, finished: true });
  assert.match(told, /locked/);
  await editor.hand();
  assert.match(told, /^Not copied.*locked/);
});

test("an editor that is emptied after refused code is not told the verdict of the lab's own", () => {
  let told = "";
  const editor = Object.assign(Object.create(Editor.prototype), {
    lab: "own/echo", sent: true, verdict: {}, view: { state: { doc: "" } }, said: { propose() {} },
    tell: (/** @type {{en: string}} */ text) => (told = text.en),
  });
  editor.opened({ lab: "own/echo", about: { file: "node.js" }, notices: [{ en: "line 1 of the code", zh: "代码第 1 行" }] });
  editor.judge({ link: "own/echo", finished: true });
  assert.match(told, /^line 1/);
});

test("the verdict comes back with the code that runs, also after Run was pressed twice", async () => {
  Object.assign(globalThis, { location: { hash: "#own/echo" }, parent: window });
  Object.assign(document, { getElementById: () => null });
  let told = "";
  const editor = Object.assign(Object.create(Editor.prototype), {
    isOpening: () => false, drafts: { beside: () => "typed", returnTo() {} }, view: { state: { doc: "typed" } }, said: { propose() {} },
    status: encodeCommand({ link: "own/echo", finished: true }),
    tell: (/** @type {{en: string}} */ text) => (told = text.en),
  });
  await editor.run();
  location.hash = `#${location.hash}`; // as a browser has it
  await editor.run();
  editor.bringBack();
  assert.doesNotMatch(told, /holds/, "the status is still that of the run before");
  editor.sent = false; // the run has opened
  await editor.run();
  editor.bringBack();
  assert.match(told, /every check holds/);
});

/** An editor whose text is not what runs, and all that it tells. */
function edited() {
  Object.assign(globalThis, { location: { hash: "#own/echo" }, parent: window });
  /** @type {string[]} */
  const told = [];
  const editor = Object.assign(Object.create(Editor.prototype), {
    runs: "older", isOpening: () => false, drafts: {}, view: { state: { doc: "typed" } }, said: { propose() {} },
    tell: (/** @type {{en: string}} */ text) => told.push(text.en),
  });
  return { editor, told };
}

const finished = encodeCommand({ frame: "status", link: "own/echo", finished: true });

test("between Run and the new run, the verdict of the old one is not told", async () => {
  const { editor, told } = edited();
  const packing = editor.run();
  editor.hear(finished);
  await packing;
  editor.hear(finished);
  assert.deepEqual(told, ["Starting…"]);
});

test("what is typed just after Run is not said to run", async () => {
  const { editor, told } = edited();
  const packing = editor.run();
  editor.view.state.doc = "typed on";
  await packing;
  assert.equal(editor.runs, "typed");
  assert.match(told.join(), /^Changed/);
});

test("after Run in a locked run, its own code is still judged", async (t) => {
  query.set("locked", "");
  t.after(() => query.delete("locked"));
  const { editor, told } = edited();
  editor.runs = "typed";
  await editor.run();
  editor.hear(finished);
  assert.match(told.join(), /every check holds/);
});

test("the nodes are not said to run code before the engine has taken it", async () => {
  Object.assign(globalThis, { location: { hash: "#own/echo" }, parent: window });
  /** @type {string[]} */
  const told = [];
  const editor = Object.assign(Object.create(Editor.prototype), {
    isOpening: () => false, drafts: {}, view: { state: { doc: "typed" } },
    tell: (/** @type {{en: string}} */ text) => told.push(text.en),
  });
  await editor.run();
  editor.sent = false; // the run has opened
  editor.judge({ link: "own/echo", finished: false });
  assert.deepEqual(told, ["Starting…", "All nodes run this code."]);
});
