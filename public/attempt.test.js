import assert from "node:assert/strict";
import test from "node:test";
import { answer, course, launch, never, visit } from "./testdata/course.js";

test("a reload shows the answers, and those after it are handed in with the next visit", async () => {
  const store = course();
  await answer(await visit(await launch()), 1, 2);
  const reloaded = await visit(null);
  assert.equal(reloaded.standing.answers, "2");
  await answer(reloaded, 2, 1);
  await visit(await launch());
  assert.equal(await store.standing(), "21 done");
});

test("what the browser has kept fills the gaps, and replaces no answer that counts", async () => {
  for (const own of [[0, 1], [2, 1]]) {
    const store = course();
    store.documents.standing = "1"; // as older packages keep it
    const alone = await visit(null);
    for (const [i, number] of own.entries()) if (number) await answer(alone, i + 1, number);
    await visit(await launch());
    assert.equal(await store.standing(), "11 done");
  }
});

test("a statement whose receipt was lost holds no later ones up", async () => {
  const store = course();
  const attempt = await visit(await launch());
  store.after = async () => false;
  await answer(attempt, 1, 2);
  store.after = async () => true;
  await answer(attempt, 2, 1);
  assert.deepEqual([store.verbs(), await store.standing()], ["initialized answered answered completed passed", "21 done"]);
});

test("a lesson is not kept as done before the store has its mark", async () => {
  const store = course();
  const attempt = await visit(await launch());
  await answer(attempt, 1, 2);
  store.before = async () => false;
  await answer(attempt, 2, 1);
  await attempt.finish();
  store.before = async () => true;
  await visit(await launch());
  assert.equal(store.verbs(), "initialized answered initialized completed passed");
});

test("a slow report does not undo a later one", async () => {
  const store = course();
  const attempt = await visit(await launch());
  let delays = 1;
  store.after = () => new Promise((taken) => setTimeout(taken, 20 * delays--, true));
  await Promise.all([answer(attempt, 1, 2), answer(attempt, 2, 1)]);
  assert.equal(await store.standing(), "21 done");
});

test("two devices make one mark of the answers on both", async () => {
  const store = course();
  let overtaken = 0;
  const [phone, laptop] = [await visit(await launch()), await visit(await launch(), true, () => overtaken++)];
  await answer(phone, 1, 2);
  await answer(laptop, 2, 1);
  await phone.finish();
  assert.deepEqual([await store.standing(), overtaken], ["21 done", 1]);
  assert.equal(store.verbs(), "initialized initialized answered answered completed passed");
});

test("two devices that answer in the same instant lose nothing", async () => {
  const store = course();
  const [phone, laptop] = [await visit(await launch()), await visit(await launch())];
  await Promise.all([answer(phone, 1, 2), answer(laptop, 2, 1)]);
  assert.equal(await store.standing(), "21");
});

test("on a second device the first answer still counts, and in practice the last", async () => {
  for (const graded of [true, false]) {
    const store = course();
    const [phone, laptop] = [await visit(await launch(), graded), await visit(await launch(), graded)];
    await answer(phone, 1, 1);
    await answer(laptop, 1, 2);
    await answer(phone, 2, 1);
    assert.equal(await store.standing(), graded ? "11 done" : "21 done");
  }
});

test("the first answer still counts where the second device is left at once", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  for (const graded of [true, false]) {
    const store = course();
    const [phone, laptop] = [await visit(await launch(), graded), await visit(await launch(), graded)];
    await answer(phone, 1, 1);
    store.after = never;
    answer(laptop, 1, 2);
    laptop.close();
    assert.equal(await store.standing(), graded ? "1" : "2");
  }
});

test("what was answered without a network is handed in when that is back", async () => {
  const store = course();
  const attempt = await visit(await launch());
  store.before = async () => false;
  await answer(attempt, 1, 2);
  await answer(attempt, 2, 1);
  store.before = async () => true;
  await store.listeners.online?.();
  assert.deepEqual([store.verbs(), await store.standing()], ["initialized answered answered completed passed", "21 done"]);
});

test("an answer is not saved over those that the store cannot tell", async () => {
  const store = course();
  const [phone, laptop] = [await visit(await launch()), await visit(await launch())];
  await answer(phone, 1, 1);
  store.reads = false;
  await answer(laptop, 1, 2);
  store.reads = true;
  assert.equal(await store.standing(), "1");
});

test("who leaves right after the last answer has the mark", async () => {
  const store = course();
  const attempt = await visit(await launch());
  await answer(attempt, 1, 2);
  const answered = answer(attempt, 2, 1);
  attempt.close();
  await answered;
  assert.equal(store.verbs(), "initialized answered answered completed passed terminated");
});

test("who leaves while the store is slow finds the answers on another device, and has one mark", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const store = course();
  const attempt = await visit(await launch());
  await new Promise((saving) => {
    store.saving = () => (saving(null), never());
    answer(attempt, 1, 2);
  });
  store.after = never;
  answer(attempt, 2, 1);
  attempt.close();
  assert.equal(await store.standing(), "21");
  Object.assign(store, { saving: async () => {}, after: async () => true });
  await visit(await launch());
  assert.deepEqual([store.verbs(), await store.standing()], ["initialized answered answered completed passed terminated initialized", "21 done"]);
});

test("a mark that was lost on leaving is told in the next visit", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const store = course();
  const attempt = await visit(await launch());
  await answer(attempt, 1, 2);
  store.before = never;
  answer(attempt, 2, 1);
  attempt.close();
  store.before = async () => true;
  await visit(await launch());
  assert.equal(store.verbs(), "initialized answered initialized completed passed");
});

test("a lesson that is finished in a tab whose session is over gets its mark by the other tab", async () => {
  const store = course();
  const [reloaded, live] = [await visit(null), await visit(await launch())];
  await answer(reloaded, 1, 2);
  await answer(reloaded, 2, 1);
  await live.others?.onmessage?.(/** @type {any} */ ({ data: "21 done" }));
  assert.deepEqual([store.verbs(), await store.standing()], ["initialized completed passed", "21 done"]);
});

test("a new registration begins without the answers and the mark of the last", async () => {
  const store = course();
  const attempt = await visit(await launch());
  await answer(attempt, 1, 2);
  store.after = async () => false;
  await answer(attempt, 2, 1);
  Object.assign(store, { documents: {}, statements: store.statements.filter(({ result }) => result?.duration), after: async () => true });
  const again = await visit(await launch("another"));
  assert.equal(again.standing.answers, "");
  await answer(again, 1, 2);
  await answer(again, 2, 1);
  assert.equal(store.verbs(), "completed passed initialized answered answered completed passed");
});

test("what an older package has kept in the browser is handed in, once", async () => {
  const store = course();
  localStorage.setItem("grapevine-answers:a:graded:gossip/rumor", "2");
  await visit(await launch());
  assert.equal(await store.standing(), "2");
  store.documents = {};
  assert.equal((await visit(await launch("another"))).standing.answers, "");
});

test("who has failed may pass after the platform has cleared the answers", async () => {
  const store = course();
  for (const first of [1, 2]) {
    store.documents = {};
    const attempt = await visit(await launch());
    await answer(attempt, 1, first);
    await answer(attempt, 2, 1);
  }
  assert.equal(store.verbs(), "initialized answered answered completed failed initialized answered answered passed");
});

test("who only looks at a lesson leaves no answers", async () => {
  const store = course();
  const records = await launch();
  const attempt = await visit(records && { ...records, counts: false });
  await answer(attempt, 1, 2);
  attempt.close();
  assert.deepEqual(store.documents, {});
});

test("a store that cannot tell the earlier answers is not taken for one that has none", async () => {
  for (const refusal of [503, 429]) {
    Object.assign(course(), { reads: false, refusal });
    await assert.rejects(launch(), new RegExp(String(refusal)));
  }
});

test("a store may say null where it has no state", async () => {
  const store = course();
  store.documents.answers = "null";
  assert.equal(await store.standing(), "");
});

test("answers are handed in where the browser allows no channel to other windows", async () => {
  const store = course();
  const value = class {
    constructor() {
      throw new DOMException("The operation is insecure.", "SecurityError");
    }
  };
  Object.defineProperty(globalThis, "BroadcastChannel", { value, configurable: true });
  await answer(await visit(await launch()), 1, 2);
  assert.equal(await store.standing(), "2");
});

test("a tab does not make the browser forget what another could not hand in", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const store = course();
  const [slow, other] = [await visit(await launch()), await visit(await launch())];
  store.after = never;
  answer(slow, 1, 2);
  await other.finish();
  store.after = async () => true;
  await visit(await launch());
  assert.equal(await store.standing(), "2");
});

test("the way back to the course waits until the store has the mark and the session's end", async () => {
  const store = course();
  const attempt = await visit(await launch());
  store.before = () => new Promise((taken) => setImmediate(taken, true));
  answer(attempt, 1, 2);
  answer(attempt, 2, 1);
  assert.ok(await attempt.leave());
  const expected = ["initialized answered answered completed passed terminated", "21 done"];
  assert.deepEqual([store.verbs(), await store.standing()], expected);
  store.reads = false;
  await attempt.finish();
  await attempt.close();
  assert.deepEqual([store.verbs(), localStorage.getItem(attempt.storedAs) ?? ""], [expected[0], ""]);
});

test("a store that fails or is silent keeps the learner from leaving once, with a notice", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  for (const failure of [async () => false, never]) {
    const store = course();
    const attempt = await visit(await launch());
    const onreport = t.mock.method(attempt.events, "onreport");
    store.before = failure;
    answer(attempt, 1, 2);
    for (const expected of [false, true]) {
      const leaving = attempt.leave();
      for (let waits = 0; waits < 2; waits++) await new Promise(setImmediate).then(() => t.mock.timers.tick(10_000));
      assert.equal(await leaving, expected);
    }
    assert.deepEqual([onreport.mock.calls.at(-1)?.arguments, localStorage.getItem(attempt.storedAs)], [[false], "2"]);
  }
});

test("a statement that the store forbids does not hold up the mark", async () => {
  for (const [forbidden, expected] of [["answered", "initialized completed passed"], ["completed", "initialized answered answered passed"]]) {
    const store = course();
    store.forbids = (verb) => verb === forbidden;
    const attempt = await visit(await launch());
    await answer(attempt, 1, 2);
    await answer(attempt, 2, 1);
    assert.equal(store.verbs(), expected);
  }
});

test("a question that the frame asks again keeps its first answer, where that counts", async () => {
  for (const graded of [true, false]) {
    const store = course();
    let overtaken = 0;
    const attempt = await visit(await launch(), graded, () => overtaken++);
    for (const choice of [1, 2]) await answer(attempt, 1, choice);
    assert.deepEqual([await store.standing(), overtaken, store.verbs()], graded ? ["1", 1, "initialized answered"] : ["2", 0, "initialized answered answered"]);
  }
});
