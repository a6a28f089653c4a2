// The page that a course opens (launch.html): it shows one lab with its lesson in a
// frame, and reports what comes of it to a learning platform, by SCORM or by cmi5.
// The page around it, if there is one, hears all of it as messages.
//
// What to show stands in the html element, where ./build.sh scorm has put it, or in
// the address: launch.html?marks=practice#gossip/rumor. With &lesson= it names another
// lesson than the lab's own.

import { Attempt } from "./attempt.js";
import { openRecords } from "./cmi5.js";
import { questionsAsked } from "./comments.js";
import { say } from "./draw/language.js";
import { byId, write } from "./element.js";
import { placeOf } from "./path.js";
import { labIn } from "./program.js";
import { query } from "./query.js";
import { findPlatform } from "./scorm.js";
import { request, watched } from "./stall.js";
import { rightChoices } from "./standing.js";
import { stored } from "./storage.js";

const root = document.documentElement;
const run = location.hash.slice(1) || root.dataset.run || "gossip/rumor";
let marks = /^practice$/i.test(query.get("marks") || root.dataset.marks || "") ? "practice" : "graded";
const expected = root.dataset.platform || (query.has("fetch") && "cmi5");

const words = {
  file: {
    en: "This is a package for a learning platform: upload the zip file there as it is. Opened from a disk, browsers do not run it.",
    zh: "这是给教学平台用的课件包，请把 zip 文件原样上传到平台。从磁盘直接打开时，浏览器不会运行它。",
  },
  alone: {
    en: "No learning platform is listening, so no mark is reported. All else works, and this browser keeps your answers.",
    zh: "没有连接到教学平台，成绩不会上报。其余一切照常，答案保存在这个浏览器里。",
  },
  lost: {
    en: "The learning platform does not take your answers just now. This browser keeps them and hands them in when you reload the course's page and open the lesson from there again.",
    zh: "教学平台暂时不接收答案。答案已保存在这个浏览器里，重新载入课程页面并从中再次打开本课时会自动提交。",
  },
  outdated: {
    en: "The course's page may be out of date. If answers are missing here, or this should be a new attempt, reload that page and open the lesson from there again.",
    zh: "课程页面可能不是最新的。如果这里缺少已提交的答案，或者本应重新作答，请重新载入课程页面，再从中打开本课。",
  },
  fetch: {
    en: "The lesson could not be fetched. Check the connection, then reload.",
    zh: "讲解载入失败。请检查网络连接，然后重新载入。",
  },
  none: {
    en: "There is no such lab here. The address has to name one behind its #, for example launch.html#gossip/rumor.",
    zh: "这里没有这个实验。地址的 # 后面应为实验的名称，例如 launch.html#gossip/rumor。",
  },
  withheld: {
    en: "The learning platform does not send this package's lesson. Ask its administrator to allow files that end in .md, .cbor and .gz.",
    zh: "教学平台没有发送课件包里的讲解。请联系平台管理员，允许以 .md、.cbor 和 .gz 结尾的文件。",
  },
  leave: { en: "Back to the course", zh: "返回课程" },
};

/** @param {keyof typeof words | ""} what */
const notify = (what) => write(byId("notice"), what && say(words[what]));

/** Tells the page around this one, if there is one. @param {object} message */
const tellParent = (message) => void (parent !== window && parent.postMessage(message, "*"));

/** @type {number[]} where the answer to each question in the frame is kept, from 0: see questionsAsked */
let places = [];

/** From 1. The lesson in the other language may have more questions, by mistake. @param {number} question */
const placeOfAnswer = (question) => (places[question - 1] ?? question - 1) + 1;

/** The answers in the order of the frame's questions. @param {string} answers */
const asShown = (answers) => places.map((place) => answers[place] ?? "0").join("").replace(/0+$/, "");

async function launch() {
  root.lang = /^zh/i.test(query.get("lang") || stored("grapevine-lang") || root.lang) ? "zh" : "en";
  if (location.protocol === "file:") return notify("file");
  // The run is in the fragment, and a new fragment alone does not load a page.
  if (!expected) addEventListener("hashchange", () => location.reload());
  const platform = await findPlatform(root.dataset.platform ?? "");
  const records = await openRecords(query).catch((error) => {
    console.warn(error); // the visitor is told below
    return null;
  });
  if (records?.language) root.lang = records.language;
  if (records?.counts === false) marks = "practice";
  if (expected && !platform && !records) notify(query.has("fetch") ? "lost" : "alone");
  if (platform?.doubts(platform.saved)) notify("outdated");

  const lab = labIn(run) || run; // an empty name would fetch this page as the lesson
  const named = query.get("lesson");
  // Fetched as the frame does (given.js), or a lesson that was corrected would be marked by its old text.
  const response = await request(placeOf(named || lab.replace("/", "-"), root.lang), { cache: named ? "no-cache" : "default" });
  if (response.status === 404) return notify(run === root.dataset.run && !named ? "withheld" : "none"); // a package has its own lesson
  if (!response.ok) throw new Error(`the lesson of ${lab}: ${response.status}`);
  const text = await watched(response).text(); // a login page would count as a lesson without questions, which is completed by watching
  places = questionsAsked(text).map(({ place }) => place);
  const pass = records?.masteryScore ?? parseFloat(root.dataset.pass || "") / 100;
  // Another lesson has answers of its own.
  const lesson = { run: named ? `${run}${run.includes("?") ? "&" : "?"}lesson=${encodeURIComponent(named)}` : run, right: rightChoices(text), graded: marks === "graded", pass };

  const frame = document.createElement("iframe");
  const address = () => `index.html?${new URLSearchParams({ lang: root.lang, marks, answers: asShown(attempt.standing.answers), ...(named && { lesson: named }) })}#${run}`;
  const attempt = new Attempt({ platform, records, registration: query.get("registration") }, lesson, platform?.learner ?? query.get("actor") ?? "", {
    onstatement: (statement) => tellParent({ context: "grapevine", event: "statement", statement }),
    onreport: (taken) => notify(taken ? "" : "lost"),
    onovertaken: () => frame.contentWindow?.location.replace(address()),
  });
  await attempt.begin();
  frame.title = "Grapevine";
  frame.allow = "fullscreen; clipboard-write";
  frame.src = address();
  listen(frame, attempt);
  document.body.append(frame);
  attempt.report();

  addEventListener("pagehide", () => attempt.close());
  // Out of the browser's memory comes a page whose session is over.
  addEventListener("pageshow", ({ persisted }) => persisted && (platform ? platform.reopen() : location.reload()));
  if (records?.returnURL) {
    const leave = /** @type {HTMLButtonElement} */ (byId("leave"));
    leave.hidden = false;
    leave.textContent = say(words.leave);
    leave.onclick = async () => {
      leave.disabled = true;
      if (await attempt.leave()) location.assign(records.returnURL);
      leave.disabled = false;
    };
  }
}

/** Carries messages between the lesson and the page around, and has what counts reported. @param {HTMLIFrameElement} frame @param {Attempt} attempt */
function listen(frame, attempt) {
  addEventListener("message", ({ source, data }) => {
    if (data?.context !== "grapevine") return;
    if (source !== frame.contentWindow) {
      if (source === parent && data.action) frame.contentWindow?.postMessage(data, "*");
      return;
    }
    tellParent(data);
    if (data.event === "answer") {
      attempt.answer({ ...data, question: placeOfAnswer(data.question) });
      noteAnswers(/** @type {Window} */ (source), asShown(attempt.standing.answers));
    } else if (data.event === "finished") attempt.finish();
  });
}

/** The lesson's frame may be reloaded by itself, and then has the answers of its address. @param {Window} lesson @param {string} answers */
function noteAnswers({ history, location }, answers) {
  const address = new URL(location.href);
  address.searchParams.set("answers", answers);
  history.replaceState(history.state, "", address);
}

launch().catch((error) => {
  console.error(error);
  notify("fetch");
});
