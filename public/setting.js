// A parameter's value in words, as the full page's form has it.

import { say } from "./draw/language.js";

/** @typedef {import("./draw/frames.js").Text} Text */
/** @typedef {{name: string, label: Text, choices?: {value: string, label: Text}[] | null}} Param */
/** @typedef {{title: Text, params: Param[] | null, labels?: Param[]}} Lab labels: where the catalogue leaves the params out */

/** @type {Record<string, Text>} */
const switches = { true: { en: "on", zh: "开" }, false: { en: "off", zh: "关" } };

/** @param {Lab} lab @param {string} name @param {string} value @returns {string[]} its label and its value; none if the lab has no such parameter */
export function setting(lab, name, value) {
  const param = (lab.params ?? lab.labels)?.find((param) => param.name === name);
  if (!param) return [];
  const label = param.choices?.find((choice) => choice.value === value)?.label ?? switches[value];
  return [say(param.label), label ? say(label) : value];
}
