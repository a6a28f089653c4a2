import assert from "node:assert/strict";
import test from "node:test";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { build } from "esbuild";
import { linkOf } from "./grapevine-lab.js";

/** @param {Record<string, string>} attributes */
const link = (attributes) => linkOf((name) => attributes[name] ?? null);

test("attributes become a link", () => {
  assert.deepEqual(link({ lab: "gossip/rumor" }), { link: "gossip/rumor" });
  assert.deepEqual(link({ lab: "gossip/rumor", params: " n=200  k=2 loss=10% ", seed: "7" }), {
    link: "gossip/rumor?n=200&k=2&loss=10%25&seed=7",
  });
  assert.deepEqual(link({ lab: "gossip/faults", script: "1.5s crash gossiper/3; 2s heal" }), {
    link: "gossip/faults?do=1.5s%20crash%20gossiper%2F3;2s%20heal",
  });
  assert.deepEqual(link({ lab: "gossip/faults", params: "crash-at=2s", script: "" }), { link: "gossip/faults?crash-at=2s&do=" });
  assert.deepEqual(link({ lab: "gossip/rumor", seed: "7", start: "2.5" }), { link: "gossip/rumor?seed=7&t=2.5s" });
  assert.deepEqual(link({ lab: "gossip/rumor", start: "1m300µs", show: "Stage" }), { link: "gossip/rumor?t=1m300us" });
  assert.deepEqual(link({ lab: "queue/kafka", seed: "7", version: "2" }), { link: "queue/kafka?seed=7&v=2" });
  assert.deepEqual(link({ lab: "gossip/rumor", seed: "18446744073709551615" }), { link: "gossip/rumor?seed=18446744073709551615" });
});

test("attributes as text programs and keyboards write them", () => {
  const want = { link: "gossip/rumor?n=200&loss=10%25&seed=7" };
  assert.deepEqual(link({ lab: "“gossip/rumor”", params: "n = 200,\u00a0loss=10%", seed: " 7 " }), want);
  assert.deepEqual(link({ lab: "Gossip／rumor", params: "n＝２００　loss＝10％", seed: "\u200b７" }), want);
  assert.deepEqual(link({ lab: "gossip / rumor", params: "n=200&loss=10%", seed: "7", show: "" }), want);
  assert.deepEqual(link({ lab: "gossip-anti-entropy", seed: "" }), { link: "gossip/anti-entropy" });
  // The visitor's own words stay; the engine parts the actions.
  assert.deepEqual(link({ lab: "gossip/exchange", script: "1s send gossiper/0 write k1 “Ｔ”\n2s heal" }), {
    link: `gossip/exchange?do=${encodeURIComponent("1s send gossiper/0 write k1 “Ｔ”\n2s heal")}`,
  });
});

test("numbers as the page writes them", () => {
  const lab = "gossip/rumor";
  for (const [start, t] of [["1.5 s", "1.5s"], ["300 µs", "300us"], ["1 min 2.5 s", "1m2.5s"], ["1,500 ms", "1500ms"]]) {
    assert.deepEqual(link({ lab, start }), { link: `${lab}?t=${t}` });
  }
  assert.deepEqual(link({ lab, params: "n=1,000,000,loss=10 % period=1 min 2 s k=2 m = 3 s-max=4 h2=5", seed: "4,711" }), {
    link: `${lab}?n=1000000&loss=10%25&period=1m2s&k=2&m=3&s-max=4&h2=5&seed=4711`,
  });
  // No guess at a decimal comma, or at two numbers.
  for (const params of ["n=1,5", "loss=0,100", "n=1,0000", "n=1000,000", "loss=0.1,000", "n=1 000"]) assert.ok("wrong" in link({ lab, params }), params);
  assert.ok("wrong" in link({ lab, start: "1 5 s" }));
});

test("a link to a run is as good as a lab's name, and what stands beside it wins", () => {
  const lab = "https://example.org/grapevine/?lang=en#gossip/exchange?n=20&seed=7&do=2s%20crash%20gossiper%2F3;5s%20heal";
  assert.deepEqual(link({ lab }), { link: lab.split("#")[1] });
  const topic = "queue/rabbitmq?do=1s+send+consumer/0+bind+drink.#";
  for (const site of ["", "https://example.org/#"]) assert.deepEqual(link({ lab: site + topic }), { link: topic });
  assert.deepEqual(link({ lab, params: "n=50" }), { link: "gossip/exchange?seed=7&do=2s%20crash%20gossiper%2F3;5s%20heal&n=50" });
});

test("what is wrong with an attribute is named", () => {
  assert.deepEqual(link({}), { wrong: "lab", detail: 'lab=""' });
  assert.deepEqual(link({ lab: "javascript:alert(1)" }), { wrong: "lab", detail: 'lab="javascript:alert(1)"' });
  assert.deepEqual(link({ lab: "gossip/rumor", params: "n=2 k" }), { wrong: "params", detail: "k" });
  assert.deepEqual(link({ lab: "gossip/rumor", seed: "-1" }), { wrong: "seed", detail: "-1" });
  assert.deepEqual(link({ lab: "gossip/rumor", start: "soon" }), { wrong: "start", detail: "soon" });
  assert.deepEqual(link({ lab: "gossip/rumor", show: "stge" }), { wrong: "show", detail: "stge" });
  assert.deepEqual(link({ lab: "gossip/rumor", seed: "18446744073709551616" }), { wrong: "seed", detail: "18446744073709551616" });
});

test("is defined from a bundle, too, which has no address", async () => {
  const bundled = await build({ entryPoints: [fileURLToPath(new URL("grapevine-lab.js", import.meta.url))], bundle: true, write: false, logLevel: "error" });
  /** @type {string[]} */
  const defined = [];
  const page = { HTMLElement: class {}, customElements: { get() {}, define: (/** @type {string} */ name) => defined.push(name) } };
  runInNewContext(bundled.outputFiles[0].text, page);
  assert.deepEqual(defined, ["grapevine-lab"]);
});

test("a script that was copied into a page finds the site by the link to the run", async () => {
  for (const address of ["", "data:text/javascript,0"]) {
    const entryPoints = [fileURLToPath(new URL("grapevine-lab.js", import.meta.url))];
    const bundled = await build({ entryPoints, bundle: true, write: false, define: { "import.meta.url": JSON.stringify(address) } });
    /** @type {any} */
    let made;
    const page = {
      URL,
      URLSearchParams,
      clearTimeout,
      window: { CSSStyleSheet: class { replaceSync() {} } },
      CSS: { supports: () => false },
      location: { origin: "https://course.example" },
      document: { baseURI: "https://course.example/", documentElement: {}, createElement: () => ({ setAttribute() {}, addEventListener() {} }) },
      HTMLElement: class {
        shadowRoot = { replaceChildren() {} };
        attachShadow() {}
        getAttribute = (/** @type {string} */ name) => (name === "lab" ? "gossip/rumor" : null);
        querySelector = (/** @type {string} */ tag) => (tag === "a" ? { href: "https://example.org/labs/?lang=en#gossip/rumor" } : null);
      },
      customElements: { get() {}, define: (/** @type {string} */ _, /** @type {any} */ Lab) => (made = new Lab()) },
    };
    runInNewContext(bundled.outputFiles[0].text, page);
    made.wanted = true;
    made.render();
    assert.equal(made.frame.src, "https://example.org/labs/embed.html?lang=en#gossip/rumor");
  }
});

/** The element, in a page that notes each frame that is made and what it is told. */
async function inPage() {
  const entryPoints = [fileURLToPath(new URL("grapevine-lab.js", import.meta.url))];
  const bundled = await build({ entryPoints, bundle: true, write: false, define: { "import.meta.url": '"https://example.org/"' } });
  /** @type {any[]} */
  const frames = [];
  const nothing = () => {};
  const view = { addEventListener: nothing, CSSStyleSheet: class { replaceSync() {} }, IntersectionObserver: class { observe() {} } };
  function createElement() {
    const /** @type {string[]} */ told = [];
    const contentWindow = { postMessage: (/** @type {any} */ { action }) => told.push(action) };
    frames.push({ told, contentWindow, append: nothing, setAttribute: nothing, addEventListener: (/** @type {string} */ _, /** @type {any} */ load) => (frames.at(-1).load = load) });
    return frames.at(-1);
  }
  /** @type {any} */
  let lab;
  const /** @type {Set<() => void>} */ timers = new Set();
  runInNewContext(bundled.outputFiles[0].text, {
    URL,
    URLSearchParams,
    queueMicrotask,
    setTimeout: (/** @type {() => void} */ due) => (timers.add(due), due),
    clearTimeout: timers.delete.bind(timers),
    CustomEvent,
    window: view,
    CSS: { supports: () => false },
    location: {},
    document: { baseURI: "https://course.example/", documentElement: {}, createElement },
    HTMLElement: class extends EventTarget {
      isConnected = true;
      ownerDocument = { defaultView: view, addEventListener: nothing };
      shadowRoot = { replaceChildren: nothing };
      attachShadow = nothing;
      querySelector = nothing;
      getAttribute = (/** @type {string} */ name) => (name === "lab" ? "gossip/rumor" : null);
    },
    customElements: { get: nothing, define: (/** @type {string} */ _, /** @type {any} */ Lab) => (lab = new Lab()) },
  });
  /** Lets the latest frame load, and returns what it is told. */
  async function load() {
    await new Promise(setImmediate);
    frames.at(-1).load();
    await new Promise(setImmediate);
    return frames.at(-1).told;
  }
  /** The latest frame tells of a run. @param {string} event @param {string} [link] */
  const tell = (event, link) => lab.handleEvent({ type: "message", source: frames.at(-1).contentWindow, data: { context: "grapevine", event, link } });
  const timeOut = () => [...timers].forEach((due) => timers.delete(due) && due());
  return { lab, frames, load, tell, timeOut };
}

test("what is said before the element is put into the page is heard", async () => {
  const { lab, load } = await inPage();
  lab.seek(2);
  lab.play();
  lab.connectedCallback();
  assert.deepEqual(await load(), ["seek", "play"]);
});

test("the link is asked of the run that has taken another's place", async () => {
  const { lab, load } = await inPage();
  lab.seek(2);
  lab.link();
  lab.attributeChangedCallback("seed", "1", "2");
  assert.deepEqual(await load(), ["link"]);
});

test("an attribute that is set to what it was leaves the run alone", async () => {
  const { lab, frames, load } = await inPage();
  lab.play();
  lab.attributeChangedCallback("seed", "7", "7");
  await load();
  assert.equal(frames.length, 1);
});

test("what follows run() is for that run, also while the first is loading", async () => {
  const { lab, frames, load } = await inPage();
  lab.run("queue/kafka");
  lab.seek(5);
  const told = await load();
  const ready = () => lab.handleEvent({ type: "message", source: frames[0].contentWindow, data: { context: "grapevine", event: "ready" } });
  ready();
  assert.deepEqual(told, ["run"]);
  ready();
  assert.deepEqual(told, ["run", "seek"]);
});

test("the classic script defines the element where there is no current script", async () => {
  const entryPoints = [fileURLToPath(new URL("grapevine-lab.js", import.meta.url))];
  const { outputFiles } = await build({ entryPoints, bundle: true, write: false, format: "iife", define: { "import.meta.url": "document.currentScript.src" } });
  const defined = new Map();
  runInNewContext(outputFiles[0].text, { document: { currentScript: null }, customElements: { get: () => undefined, define: defined.set.bind(defined) } });
  assert.ok(defined.has("grapevine-lab"));
});

test("link() before and after run() gives each run's own", async () => {
  const { lab, load, tell } = await inPage();
  const before = lab.link();
  lab.run("second");
  const after = lab.link();
  await load();
  for (const link of ["first", "second"]) for (const event of ["ready", "link"]) tell(event, link);
  assert.deepEqual([await before, await after], ["first", "second"]);
});

test("a frame that has loaded an error page is replaced, and a slow one is not", async () => {
  for (const answers of [false, true]) {
    const { lab, frames, load, tell, timeOut } = await inPage();
    let links = 0;
    lab.addEventListener("link", () => links++);
    lab.run("queue/kafka");
    await load();
    tell("ready");
    await load();
    timeOut();
    if (answers) tell("link");
    timeOut();
    assert.deepEqual([frames.length, links], [answers ? 1 : 2, 0]);
    if (answers) continue;
    const told = await load();
    tell("ready");
    assert.deepEqual(told, ["run"]);
  }
});

test("the lab gives way only to a policy that has blocked its own frame", async () => {
  for (const { disposition, blockedURI, stays, ready } of [
    { disposition: "report", blockedURI: "https://example.org", stays: true },
    { disposition: "enforce", blockedURI: "https://example.org:8443", stays: true },
    { disposition: "enforce", blockedURI: "https://example.org", stays: false },
    { disposition: "enforce", blockedURI: "https://example.org/embed.html", stays: false },
    { disposition: "enforce", blockedURI: "https://example.org/embed.html?lang=en", stays: false },
    { disposition: "enforce", blockedURI: "https://example.org/login", stays: true },
    { disposition: "enforce", blockedURI: "https://example.org", ready: true, stays: true },
  ]) {
    const { lab, tell } = await inPage();
    lab.play();
    if (ready) tell("ready");
    lab.handleEvent({ type: "securitypolicyviolation", effectiveDirective: "frame-src", disposition, blockedURI });
    assert.equal(lab.frame !== null, stays, `${disposition} ${blockedURI}`);
  }
});

test("only a document that is still being parsed holds on to the element", async () => {
  for (const readyState of ["loading", "interactive", "complete"]) {
    const { lab } = await inPage();
    let held = false;
    Object.assign(lab.ownerDocument, { readyState, addEventListener: () => (held = true) });
    lab.connectedCallback();
    assert.equal(held, readyState === "loading", readyState);
  }
});
