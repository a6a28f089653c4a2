// Leads from a lab to its family's path, the lesson that goes step by step: above the
// lab's own lesson and in the list of all labs, with how many of its steps are done.

import { fill, say } from "./draw/language.js";
import { keepDrawn, make } from "./element.js";
import { paths } from "./path.js";
import { isOn, query } from "./query.js";
import { stored } from "./storage.js";

const words = {
  name: { en: "Step by step", zh: "一步一步学" },
  more: { en: " (%s)", zh: "（%s）" },
  done: { en: "%s of %s steps done", zh: "已完成 %s / %s 步" },
  back: { en: "To the lessons of the labs", zh: "回到各个实验的讲解" },
  again: { en: "all done, begin again", zh: "已全部完成，再来一遍" },
};

/** This page with another lesson. @param {string} lesson "" for the labs' own */
function address(lesson) {
  const asked = new URLSearchParams(query);
  asked.set("lang", document.documentElement.lang);
  asked.delete("lesson");
  asked.delete("again"); // it would erase the steps of the next path, too
  if (lesson) asked.set("lesson", lesson);
  return `?${asked}`;
}

/** @param {string} lab @returns {[text: string, address: string] | null} null: no path leads there */
function wayTo(lab) {
  const path = Object.entries(paths).find(([, labs]) => labs.includes(lab));
  if (!path) return null;
  const [family, labs] = path;
  const done = parseInt(stored(`grapevine-path-${family}`)) || 0;
  const mine = labs.filter((one) => one === lab).length;
  const mineDone = labs.slice(0, done).filter((one) => one === lab).length;
  const over = done >= labs.length;
  const more = over ? say(words.again) : done && fill(words.done, mineDone, mine);
  return [say(words.name) + (more ? fill(words.more, more) : ""), `${address(`path-${family}`)}${over ? "&again" : ""}#${lab}`];
}

/** The lab on the stage. */
const lab = () => /^#([\w/-]*)/.exec(location.hash)?.[1] ?? "";

/** Puts a link into a part of the page that Go writes, and leaves alone what is right. @param {Element} part @param {[string, string] | null} way @param {boolean} [first] of all in it */
function put(part, way, first) {
  const before = /** @type {HTMLAnchorElement | null} */ (part.querySelector(".way a"));
  if (!way) before?.closest(".way")?.remove();
  if (!way || (before?.textContent === way[0] && before.getAttribute("href") === way[1])) return;
  const link = before ?? /** @type {HTMLAnchorElement} */ (make("a", ""));
  link.textContent = way[0];
  link.setAttribute("href", way[1]);
  if (!before) part[first ? "prepend" : "append"](make("p", "way", link));
}

function draw() {
  for (const entry of document.querySelectorAll(".labs > li")) {
    put(entry, wayTo(entry.querySelector("a")?.hash.slice(1) ?? ""));
  }
  const lesson = document.querySelector("#panel .lesson")?.parentElement;
  const back = /** @type {[string, string]} */ ([say(words.back), address("") + location.hash]);
  if (lesson) put(lesson, query.has("lesson") ? back : wayTo(lab()), !query.has("lesson"));
}

// In a locked run no way leads elsewhere. Where marks are kept, boot.js leaves this file out.
if (!isOn("locked")) for (const id of ["panel", "catalogue"]) keepDrawn(id, draw);
