import assert from "node:assert/strict";
import { test } from "node:test";
import { Drafts } from "./drafts.js";

/** @type {Map<string, string>} */
const kept = new Map();
const storage = {
  getItem: (/** @type {string} */ name) => kept.get(name) ?? null,
  setItem: (/** @type {string} */ name, /** @type {string} */ text) => void kept.set(name, text),
  removeItem: (/** @type {string} */ name) => void kept.delete(name),
};
Object.defineProperty(globalThis, "localStorage", { value: storage, configurable: true });

test("what was written for a lab is there the next time, and for no other lab", () => {
  new Drafts("own/echo").write("mine", "", false);
  assert.equal(new Drafts("own/echo").text, "mine");
  assert.equal(new Drafts("own/echo").isKept, true);
  assert.equal(new Drafts("own/log").text, "");
});

test("a link's code goes first, unless the latest was written over it", () => {
  const drafts = new Drafts("own/counter");
  assert.equal(drafts.isAhead(""), false, "there is none yet");
  drafts.write("mine", "", false);
  assert.equal(drafts.isAhead(""), true);
  assert.equal(drafts.isAhead("theirs"), false);
  drafts.write("mine", "theirs", false);
  assert.equal(new Drafts("own/counter").isAhead("theirs"), true);
});

test("who goes on with other code can have their own back, and the other again", () => {
  const drafts = new Drafts("own/register");
  drafts.write("mine", "", true);
  assert.equal(drafts.beside("mine"), "");
  assert.equal(drafts.beside("theirs"), "mine");
  drafts.write("theirs, changed", "theirs", true);
  drafts.write("theirs, changed more", "theirs", false);
  assert.equal(new Drafts("own/register").beside("theirs, changed more"), "mine");
  drafts.write("mine", "theirs", true);
  assert.equal(drafts.beside("mine"), "theirs, changed more");
});

test("a second tab does not write over what the first has kept", () => {
  const [first, second] = [new Drafts("own/broadcast"), new Drafts("own/broadcast")];
  first.write("an hour's work", "", true);
  assert.equal(second.text, "an hour's work");
  second.write("one key", "", true);
  assert.equal(new Drafts("own/broadcast").beside("one key"), "an hour's work");
  assert.equal(first.beside("an hour's work"), "one key");
});

test("the newest typed code is the other code of a file", () => {
  const visit = () => new Drafts("own/files");
  visit().write("typed", "", false);
  for (const file of ["first", "second", "", "third"]) {
    visit().open(file, "");
    assert.equal(visit().beside(file), "typed");
  }
  visit().write("third, changed", "", false);
  visit().open("fourth", "");
  assert.equal(visit().beside("fourth"), "third, changed");
});

test("an unchanged file does not push typed code out when other text takes its place", () => {
  for (const [how, text] of [["deleted", ""], ["left-for-a-link", "theirs, changed"]]) {
    const visit = () => new Drafts(`own/${how}`);
    visit().write("typed", "", false);
    visit().open("a file", "");
    visit().write(text, "", true);
    assert.equal(visit().beside(text), "typed", how);
  }
});

test("a file is the other code where it pushes nothing out", () => {
  const drafts = new Drafts("own/only-a-file");
  drafts.open("a file", "");
  drafts.write("typed", "", true);
  assert.equal(drafts.beside("typed"), "a file");
  drafts.write("a file", "", true);
  assert.equal(drafts.beside("a file"), "typed");
  drafts.write("typed", "", true);
  assert.equal(drafts.beside("typed"), "a file");
});

/** Two typed versions, and then a file. Each visit is as after a reload. @param {string} lab */
function underAFile(lab) {
  const visit = () => new Drafts(lab);
  visit().write("older", "", true);
  visit().write("newer", "", true);
  visit().open("a file", "");
  return visit;
}

test("a file that is only opened pushes out neither of two typed versions", () => {
  /** @type {Record<string, (drafts: Drafts) => void>} */
  const between = {
    nothing: () => {},
    run: (drafts) => drafts.write("a file", "packed", false),
    deleted: (drafts) => drafts.write("", "", true),
    "another-file": (drafts) => drafts.open("another", ""),
    "an-empty-file": (drafts) => drafts.open("", ""),
  };
  for (const [how, act] of Object.entries(between)) {
    const visit = underAFile(`own/two-and-${how}`);
    act(visit());
    for (const other of ["newer", "older", "newer"]) {
      assert.equal(visit().beside(visit().text), other, how);
      visit().write(other, "", true);
    }
  }
});

test("deleting all does not push the older typed version out", () => {
  const visit = () => new Drafts("own/two-deleted");
  for (const text of ["older", "newer", ""]) visit().write(text, "", true);
  visit().open("a file", "");
  visit().write("newer", "", true);
  assert.equal(visit().beside("newer"), "older");
});

test("undoing a file leaves both typed versions", () => {
  const visit = underAFile("own/two-and-undone");
  visit().write("newer", "", false);
  assert.equal(visit().beside("newer"), "older");
});

test("a file that is changed is a third version, and pushes the oldest out", () => {
  const visit = underAFile("own/three");
  visit().write("a file, changed", "", false);
  visit().write("newer", "", true);
  assert.equal(visit().beside("newer"), "a file, changed");
});

test("the two newest typed versions outlast every order of typing, files, deleting and going back", () => {
  const visit = () => new Drafts("own/all-orders");
  /** Tries all that can follow. @param {string[]} typed the newest first @param {string[]} story */
  function explore(typed, story) {
    for (const text of typed) assert.ok([...kept.values()].includes(text), `${text} is lost after: ${story.join(", ")}`);
    if (story.length === 6) return;
    const { text } = visit();
    const [fresh, other, storage] = [`code ${story.length}`, visit().beside(text), [...kept]];
    /** @type {[string, () => void, string[]][]} */
    const steps = [
      ["type on", () => visit().write(fresh, "", false), [fresh, ...typed.filter((t) => t !== text)]],
      ["change a link's code", () => visit().write(fresh, "", true), [fresh, ...typed]],
      ["open one file", () => visit().open("one file", ""), typed],
      ["open another", () => visit().open("another", ""), typed],
      ["delete", () => visit().write("", "", true), typed],
      ["go back", () => visit().write(other, "", true), typed.includes(other) ? [...new Set([other, ...typed])] : typed],
    ];
    for (const [name, act, after] of steps) {
      kept.clear();
      for (const [key, value] of storage) kept.set(key, value);
      act();
      explore(after.slice(0, 2), [...story, name]);
    }
  }
  kept.clear();
  explore([], []);
});

test("where nothing can be stored, the page still knows", () => {
  Object.defineProperty(globalThis, "localStorage", { get: () => { throw new Error("denied"); } });
  const drafts = new Drafts("own/echo");
  drafts.write("mine", "", false);
  assert.equal(drafts.beside("theirs"), "mine");
  assert.equal(drafts.isKept, false);
});

test("a full storage loses no code that it had", (t) => {
  Object.defineProperty(globalThis, "localStorage", { value: storage, configurable: true });
  kept.clear();
  const long = "long ".repeat(20);
  const drafts = new Drafts("own/echo");
  drafts.write(long, "", true);
  const size = (/** @type {Map<string, string>} */ all) => [...all.values()].join("").length;
  t.mock.method(storage, "setItem", (/** @type {string} */ name, /** @type {string} */ text) => {
    if (size(new Map(kept).set(name, text)) > long.length + "short".length) throw new Error("full");
    kept.set(name, text);
  });
  drafts.write("a little too long", "", true);
  assert.equal(new Drafts("own/echo").text, long);
  assert.equal(drafts.isKept, false);
  drafts.write("short", "", false);
  drafts.returnTo(long, "");
  assert.equal(new Drafts("own/echo").text, long);
  assert.equal(new Drafts("own/echo").beside(long), "short");
});
