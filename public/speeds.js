// The speeds that an embedded run can be played at.

import { say } from "./draw/language.js";

/** The full page's, in virtual seconds a second; 0 is as fast as it goes. */
const stops = [0.001, 1 / 300, 0.01, 1 / 30, 0.1, 1 / 3, 1, 3, 10, 30, 100, 0];

const fastest = { en: "Max", zh: "最快" };

/** The stops as options of a list, and among them the lab's own speed, which is chosen. @param {number} own */
export function speedsAround(own) {
  const name = (/** @type {number} */ stop) => (stop === 0 ? say(fastest) : stop < 1 ? `1/${Math.ceil(1 / stop - 0.5)}×` : `${stop}×`);
  const near = stops.find((stop) => stop > 0 && name(stop) === name(own));
  const all = near ? stops : [...stops, own].sort((a, b) => (a || Infinity) - (b || Infinity));
  return all.map((stop) => new Option(name(stop), String(stop), false, stop === (near ?? own)));
}
