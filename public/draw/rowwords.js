// A card's row in words, for those who do not see it.

import { cellText, CROSSED, FADED, HATCHED, LIT } from "./cells.js";
import { say } from "./language.js";
import { gaugeText, leftOut } from "./rows.js";

const none = { en: "none", zh: "无" };

const looks = {
  [LIT]: { en: "now", zh: "当前" },
  [HATCHED]: { en: "waiting", zh: "等待中" },
  [CROSSED]: { en: "out", zh: "失效" },
  [FADED]: { en: "faded", zh: "已变淡" },
};

const lookNames = ["", "lit", "hatched", "crossed", "faded"];

/** Says what each cell means as the legend does, or else how it looks. @param {import("./rows.js").Row} row @param {import("./frames.js").Sign[]} signs */
export function describeRow(row, signs = []) {
  const label = say(row.label);
  /** @type {string[]} */
  const parts = [];
  /** @type {Map<string, number>} how many cells without a text look so */
  const marks = new Map();
  if (row.form === "gauge" && row.cells.length > 0) parts.push(gaugeText(row.cells[0]));
  for (let i = 0; row.form !== "gauge" && i < row.cells.length; i++) {
    const cell = row.cells[i];
    const meanings = signsOf(cell, signs);
    const look = say(meanings.length === 1 ? meanings[0].label : looks[/** @type {keyof typeof looks} */ (cell[3])]);
    let text = cellText(cell);
    if (row.form === "table") text += ` = ${cellText(row.cells[++i] ?? ["", "", "", 0, 0, 0])}`;
    if (text) parts.push(look ? `${text} (${look})` : text);
    else if (look) marks.set(look, (marks.get(look) ?? 0) + 1);
  }
  for (const [look, count] of marks) parts.push(count > 1 ? `${count} × ${look}` : look);
  if (parts.length === 0 && row.cells.length > 0) parts.push(String(row.cells.length)); // squares that are all alike
  if (row.more) parts[row.form === "tail" ? "unshift" : "push"](`+${leftOut(row)}`);
  const all = parts.join(parts.some((part) => part.includes(", ")) && row.form === "table" ? "; " : ", "); // its values may be lists
  return label ? `${label}: ${all || say(none)}` : all;
}

/**
 * The signs of a cell's look and colour. A record of a log has the colour of its key, which says nothing of how it stands: its signs have none.
 * @param {import("./cells.js").Cell} cell @param {import("./frames.js").Sign[]} signs
 */
function signsOf(cell, signs) {
  const isRecord = cell[5] < 0;
  return signs.filter(({ mark, color, look }) => !mark && (isRecord ? !color : (color ?? "") === cell[2]) && (look ?? "") === lookNames[cell[3]]);
}
