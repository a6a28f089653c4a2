// What stands above the stage of an embedded run: its moments as they happen, and
// what it has shown when it is over. All of it comes with the engine's frames. The
// full page says the same (ui/moments.go); tests/e2e/embed_test.go compares the two.

import { fill, say } from "./draw/theme.js";
import { setting } from "./setting.js";

/** @typedef {import("./draw/frames.js").Text} Text */
/** @typedef {{at: number, text: Text}} Moment */
/** @typedef {{state: string, claim: Text, detail: Text}} Check */
/** @typedef {{run: object, remedy?: string}} Preset */
/** @typedef {{now: number, speed: number, finished: boolean, cut_off?: boolean, checks?: Check[] | null}} Status what is needed of the engine's frame */

// Real time in microseconds: how long a moment's words stand, and how long before it a run begins.
const momentMicros = 8_000_000;
const leadMicros = 1_000_000;

const words = {
  finished: { en: "Finished after %s.", zh: "运行结束，历时 %s。" },
  cutOff: { en: "Stopped at %s: the run's time was up before all was done.", zh: "运行在 %s 停止：时间到了，但事情还没有做完。" },
  better: { en: "With", zh: "改成" },
  wouldHold: { en: " this would hold: ", zh: "，就能做到：" },
  colon: { en: ": ", zh: "：" },
  broken: { en: "What should have held: ", zh: "本应做到：" },
  stop: { en: ".", zh: "。" },
};

/** @param {number} micros of the run */
export const seconds = (micros) => `${(micros / 1e6).toFixed(2)} s`;

/** Where a run's story begins. @param {Moment[]} moments @param {number} speed */
export const opening = (moments, speed) => (moments.length > 0 ? Math.max(0, Math.round(moments[0].at - leadMicros * speed)) : 0);

/**
 * What is to be said now, and what explains it; null if nothing has just happened.
 * @param {Status} status @param {Moment[]} moments @param {number} usual the lab's own speed
 * @returns {[headline: string, more: string] | null}
 */
export function headline(status, moments, usual) {
  if (status.finished) return verdict(status);
  const last = moments.filter((moment) => moment.at <= status.now).pop();
  const virtual = momentMicros * (status.speed || usual); // 0: as fast as it goes
  return last && status.now - last.at <= virtual ? [say(last.text), ""] : null;
}

/** @param {Status} status @returns {[string, string]} */
function verdict({ now, cut_off: cutOff, checks }) {
  const failed = checks?.find((check) => check.state === "failed");
  const check = failed ?? checks?.[0];
  const found = say(check?.detail) || say(check?.claim).slice(0, -1);
  const over = fill(cutOff ? words.cutOff : words.finished, seconds(now));
  if (!found || (cutOff && !failed)) return [over, ""];
  // A node's name, "n/0", stays as it is.
  return [found.replace(/^\w(?!\S*\/)/, (first) => first.toUpperCase()) + say(words.stop), failed ? say(words.broken) + say(failed.claim) : over];
}

/**
 * Leads from a preset whose claim has failed to the same run with the one setting
 * that would have kept it; null if none is known.
 * @param {Status} status @param {{link: string, run: object} | null} opened @param {(import("./setting.js").Lab & {presets?: Preset[] | null}) | undefined} lab
 * @returns {{before: string, name: string, link: string, after: string} | null}
 */
export function remedy(status, opened, lab) {
  const failed = status.checks?.find((check) => check.state === "failed");
  if (!status.finished || !opened || !failed) return null;
  const run = JSON.stringify(opened.run);
  const found = lab?.presets?.find((preset) => preset.remedy && JSON.stringify(preset.run) === run)?.remedy;
  if (!lab || !found) return null;
  const [name, value] = found.split("=");
  const [path, query] = opened.link.split("?");
  const kept = query.split("&").filter((part) => !part.startsWith(`${name}=`));
  return {
    before: say(words.better),
    name: setting(lab, name, value).join(say(words.colon)),
    link: `${path}?${[found, ...kept].join("&")}`,
    after: say(words.wouldHold) + say(failed.claim),
  };
}
