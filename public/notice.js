// The page's #boot box: how far loading is, or what went wrong and what to do.

import { say } from "./draw/language.js";
import { button, make } from "./element.js";

const words = {
  loading: { en: "Loading the engine", zh: "正在载入引擎" },
  starting: { en: "Starting the engine", zh: "正在启动引擎" },
  reload: { en: "Reload", zh: "重新载入" },
};

/** @returns {HTMLElement} */
function box() {
  const found = document.getElementById("boot");
  if (found) return found;
  const made = document.createElement("div");
  made.id = "boot";
  document.body.append(made);
  return made;
}

/** @param {number} bytes */
const megabytes = (bytes) => (bytes / 1e6).toFixed(1);

/** What has failed stays to be read, whatever still comes. */
let failed = false;

/** On most machines loading is over before anyone could read of it. */
let quietUntil = performance.now() + 400;

/** Says that a new wait begins. */
export function beginWait() {
  quietUntil = performance.now() + 400;
}

/** @type {ReturnType<typeof setTimeout> | undefined} */
let change;

/** Says that another engine is being fetched. The old picture runs on, so the page says it too, if it takes long. */
export function beginChange() {
  beginWait();
  clearTimeout(change);
  change = setTimeout(() => {
    if (failed) return;
    openBox();
    showStarting();
  }, 600);
}

function openBox() {
  const host = box();
  host.hidden = false;
  host.setAttribute("role", "status");
  return host;
}

/** @param {number} loaded @param {number} total bytes; 0: unknown */
export function showProgress(loaded, total) {
  if (failed || performance.now() < quietUntil) return;
  const host = openBox();
  const text = say(words.loading);
  host.textContent = total > 0 ? `${text} ${Math.round((100 * loaded) / total)} %` : `${text} ${megabytes(loaded)} MB`;
}

export function showStarting() {
  if (!failed) box().textContent = say(words.starting);
}

export function hideNotice() {
  clearTimeout(change);
  if (!failed) box().hidden = true;
}

/**
 * Says what failed and offers to reload.
 * @param {import("./draw/frames.js").Text} text @param {string} detail
 */
export function showFailure(text, detail) {
  failed = true;
  const host = box();
  host.hidden = false;
  host.setAttribute("role", "alert");
  host.replaceChildren(make("p", "", say(text)), detail && make("code", "", detail), button("", () => location.reload(), say(words.reload)));
}
