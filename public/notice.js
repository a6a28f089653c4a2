// The page's #boot box: how far loading is, or what went wrong and what to do.

import { say } from "./draw/language.js";
import { button, byId, make } from "./element.js";

const words = {
  loading: { en: "Loading the engine", zh: "正在载入引擎" },
  starting: { en: "Starting the engine", zh: "正在启动引擎" },
  reload: { en: "Reload", zh: "重新载入" },
};

/** @type {HTMLElement} */
const box = byId("boot");

/** @param {number} bytes */
const megabytes = (bytes) => (bytes / 1e6).toFixed(1);

/** What has failed stays to be read, whatever still comes. */
let failed = false;

/** On most machines loading is over before anyone could read of it. */
const quietMillis = 400;
let quietUntil = performance.now() + quietMillis;

/** Says that a new wait begins. */
export function beginWait() {
  quietUntil = performance.now() + quietMillis;
}

/** @type {ReturnType<typeof setTimeout> | undefined} */
let change;

/** Says that another engine is being fetched. The old picture runs on, so the page says it too, if it takes long. */
export function beginChange() {
  beginWait();
  clearTimeout(change);
  change = setTimeout(() => {
    if (failed) return;
    openBox("status");
    showStarting();
  }, 600);
}

/** @param {"status" | "alert"} role */
function openBox(role) {
  box.hidden = false;
  box.setAttribute("role", role);
}

/** @param {number} loaded @param {number} total bytes; 0: unknown */
export function showProgress(loaded, total) {
  if (failed || performance.now() < quietUntil) return;
  openBox("status");
  const text = say(words.loading);
  box.textContent = total > 0 ? `${text} ${Math.round((100 * loaded) / total)} %` : `${text} ${megabytes(loaded)} MB`;
}

export function showStarting() {
  if (!failed) box.textContent = say(words.starting);
}

export function hideNotice() {
  clearTimeout(change);
  if (!failed) box.hidden = true;
}

/**
 * Says what failed and offers to reload.
 * @param {import("./draw/frames.js").Text} text @param {string} detail
 */
export function showFailure(text, detail) {
  failed = true;
  openBox("alert");
  box.replaceChildren(make("p", "", say(text)), detail && make("code", "", detail), button("", () => location.reload(), say(words.reload)));
}
