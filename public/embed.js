// A lab inside somebody else's page: the stage, what happens there in words, and
// a small transport bar. Only the engine runs here, once the visitor or the page
// has started it; the page's Go side, with its panels, stays away.
//
// The address: embed.html?lang=zh&theme=dark&show=stage&locked&autoplay#gossip/rumor?n=200&seed=7

import { alone, link, locked, setTheme, stands, starts, still } from "./asked.js";
import { Bar } from "./bar.js";
import { addressOf, Caption } from "./caption.js";
import { passTurns } from "./clicker.js";
import { encodeCommand } from "./draw/commands.js";
import { decode, frameName } from "./draw/frames.js";
import { say } from "./draw/language.js";
import { Stage } from "./draw/stage.js";
import { byId } from "./element.js";
import { catalogue, StartError, startEngine } from "./engine.js";
import { fitFrame } from "./fit.js";
import "./gestures/spoken.js";
import { hearHost, Report, spareHistory, tellHost } from "./host.js";
import { keepIfWatched } from "./keep.js";
import { Legend } from "./legend.js";
import { reloadAsMeant } from "./meant.js";
import { opening } from "./moments.js";
import { beginWait, hideNotice, showFailure, showProgress, showStarting } from "./notice.js";
import { Poster } from "./poster.js";
import { labIn, programOf } from "./program.js";
import { Recording, recordingOf, unlessLate } from "./recording.js";
import { Rest } from "./rest.js";
import { leadTo, offer } from "./wayout.js";
import { Why } from "./why.js";

if (reloadAsMeant()) await new Promise(() => {}); // the page reloads: nothing below may start

const failed = { en: "Something in this lab failed. Reload to try again.", zh: "实验出错。请重新载入再试。" };

const root = document.documentElement;
const recorded = stands ? Promise.resolve(null) : recordingOf(link);

const stage = new Stage(byId("stage"), {
  onpick: (kind, id) => !alone && stage.select(kind === "node" ? { node: id } : kind === "packet" ? { packet: id } : {}),
  onfirst: () => performance.mark("first-picture"),
  onpainted: () => engine?.post(encodeCommand({ verb: "painted" })),
});
const legend = new Legend(byId("legend"));
const seek = (/** @type {number} */ at) => post({ verb: "seek", at });
const toggle = () => (status.playing && !status.finished ? pause() : play());
const why = new Why(byId("why"), seek, byId("play"));
const bar = new Bar({ toggle, seek, restart, speed: (speed) => post({ verb: "speed", speed }) });
const caption = new Caption(byId("claim"), locked, seek, (number) => {
  why.open();
  post({ verb: "why", question: { about: "check", number } });
});
const report = new Report();
const recording = new Recording({
  now: () => stage.picture?.now ?? 0,
  show: route,
  seek: (at) => engine?.post(encodeCommand({ verb: "seek", at, ahead: true })),
});
recording.ended.then(hideNotice);

/** @type {Map<string, any>} */
const labs = new Map();
/** @type {any} */
let status = { now: 0, end: 0, speed: 1, playing: false, finished: false };
/** @type {any} what the engine has opened */
let run = null;
/** @type {import("./moments.js").Moment[]} */
let moments = [];
let urgent = "";
/** @type {Poster | null} */
let poster = null;
let started = false;
let staged = false; // its slide has been shown
/** @type {import("./engine.js").Engine | null} */
let engine = null;

/** What each small frame changes here. @type {Record<string, (frame: any) => void>} */
const onframe = {
  hello(frame) {
    for (const lab of frame.labs) labs.set(lab.id, lab);
    tell();
  },
  opened(frame) {
    run = frame;
    document.title = `${say(labs.get(run.lab)?.title)} - Grapevine`;
    legend.show(run);
    bar.open(run);
    root.dataset.state = "open";
    status.end = run.end;
    report.begin(run.link, run.end, run.notices);
  },
  status(frame) {
    if (!recording.over) frame.playing = status.playing; // a play or pause has yet to reach the engine
    status = { ...frame, speed: bar.chosen ?? bar.own }; // where the engine hurries, captions last no longer
    bar.follow(frame.speed);
    if (frame.link) leadTo(frame.link);
    legend.count(frame);
    show();
    report.take(frame);
    rest.check();
  },
  moments(frame) {
    moments = frame.moments ?? [];
  },
  answer: (frame) => why.show(frame),
  problem(frame) {
    byId("why").hidden = true;
    tellFirst(say(frame.text));
    tellHost("error", { message: urgent });
  },
};

/** @param {Uint8Array} bytes */
function route(bytes) {
  const name = frameName(bytes);
  if (name === "scene" && !run) legend.show(decode(bytes));
  stage.take(bytes);
  onframe[name]?.(decode(bytes));
}

/** Commands wait until the engine has caught up with the recording on the stage. @param {Parameters<typeof encodeCommand>[0]} command */
function post(command) {
  urgent = "";
  recording.ended.then(() => engine?.post(encodeCommand(command)));
}

function tell() {
  const lab = labs.get(run?.lab ?? (labIn(link) || labs.keys().next().value));
  caption.tell({ urgent, status, moments, opened: run, lab: run?.about ?? lab });
}

/** @param {string} text what is said in place of what happens, "" to end it */
function tellFirst(text) {
  urgent = text;
  tell();
}

function show() {
  bar.show(status, !started && !starts);
  tell();
}

function restart() {
  seek(opening(moments, run.start_speed));
  post({ verb: "play" });
}

/** @param {boolean} plays */
function setPlaying(plays) {
  post({ verb: plays ? "play" : "pause" });
  status.playing = plays; // shown at once; the next status confirms it
  show();
}

function play() {
  rest.wake();
  if (!started) {
    start().catch(fail);
    if (stands) setPlaying(true);
  } else if (status.finished) restart();
  else setPlaying(true);
}

function pause() {
  rest.stop();
  if (started) setPlaying(false);
}

function listen() {
  byId("poster").onclick = toggle;
  if (alone) byId("stage").onclick = toggle;
  offer(tellFirst);
  // The run is in the fragment, and a new fragment alone does not load a page.
  addEventListener("hashchange", () => location.reload());
  addEventListener("beforeprint", nameForPaper);
  passTurns();
  spareHistory();
}

/** A lab that has never been in view has no picture: on paper, words say what it would play. */
function nameForPaper() {
  const host = byId("poster");
  if (!host || stage.picture || host.hasChildNodes()) return;
  new Poster(host, { file: null, still, show: route }).name(labs.get(labIn(link)), link);
  addEventListener("afterprint", () => host.replaceChildren(), { once: true });
}

const rest = new Rest(byId("stage"), {
  playing: () => started && status.playing,
  post: (verb) => post({ verb }),
  onsight(seen) {
    if (started) return;
    if (seen && starts) start().catch(fail);
    else if (seen) poster?.play();
    else poster?.stop();
  },
});

/** What the page around may do. */
const controls = {
  play,
  pause,
  /** @param {number} at */
  seek(at) {
    if (!started) {
      start(false).catch(fail);
      post({ verb: "pause" });
    }
    post({ verb: "seek", at });
    status = { ...status, finished: false }; // or play() would begin anew
  },
  /** @param {string} to */
  run(to) {
    const address = addressOf(to);
    if (address === location.href) location.reload();
    else location.replace(address);
  },
  link: () => report.link ?? link,
  theme: setTheme,
  /** @param {boolean} seen */
  see(seen) {
    // Slides that are yet to come are in the window, only transparent: it has played for nobody.
    if (seen && !staged && starts && !stands && run && (status.playing || status.finished)) restart();
    staged = true;
    rest.see(seen);
  },
};

/** @param {unknown} error */
function fail(error) {
  console.error(error);
  const { text, detail } = error instanceof StartError ? error : { text: failed, detail: String(error) };
  showFailure(text, detail);
  tellHost("error", { message: [say(text), detail].join(" ").trim() });
}

/** Has the engine play the run, from where its recording has got to by then. */
async function start(plays = !stands) {
  started = true;
  status.playing = plays;
  root.dataset.state = "loading";
  poster?.stop();
  byId("poster").remove(); // or it takes the clicks that are for the stage
  show();
  beginWait();
  const file = plays && (await unlessLate(recorded));
  if (file) recording.play(file);
  engine = await startEngine({
    program: programOf(link),
    ready,
    link,
    onprogress(loaded, total) {
      if (!recording.playing) showProgress(loaded, total);
    },
    onframe(bytes) {
      try {
        recording.pass(bytes).forEach(route);
      } catch (e) {
        fail(e);
      }
    },
    onfail: fail,
  });
  showStarting();
  keepIfWatched();
}

/** Shows what there is to be played, until somebody starts it. */
async function wait() {
  const file = await recorded;
  if (started) return; // by a key
  poster = new Poster(byId("poster"), { file, still, show: route });
  if (rest.seen) poster.play();
  await ready;
  poster.name(labs.get(labIn(link)), link);
}

leadTo(link);
show();
listen();
hearHost(controls);
fitFrame(alone ? "stage" : "playback");
const ready = catalogue().then(route);
if (starts) root.dataset.state = "loading";
else wait().catch(fail);
ready.then(() => started || report.begin(link, null)).catch(fail);
