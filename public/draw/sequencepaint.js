// The sequence view as a picture, on a canvas or in SVG: first what happened, then, over
// a veil, what has to do with the message or the event that is followed.

import { niceStep } from "./chart.js";
import { fill, say } from "./language.js";
import { drawBands, drawDensities, labelBands, placeBands } from "./sequencedense.js";
import { drawLanes } from "./sequenceheads.js";
import { drawDoings, drawLineage, drawMarks, drawTime, timeY } from "./sequencelanes.js";
import { drawPackets } from "./sequencepackets.js";
import { useFont, widthOf } from "./texts.js";

const veil = 0.72;

const words = {
  empty: { en: "Nothing was sent in this stretch of time.", zh: "这段时间内没有发送消息。" },
  quiet: { en: "No packets here in this stretch of time.", zh: "这段时间内，这里没有收发消息。" },
  order: { en: "All at one instant: from top to bottom in order.", zh: "都发生在同一瞬间：自上而下按先后排列。" },
  packets: { en: "packets", zh: "个包" },
  dense: { en: "%s packets. Left of a lane: works, waits. Right: sends.", zh: "%s 个包。竖线左侧：执行、等待；右侧：发送。" },
};

/** Why there is nothing earlier, by Sequence.earlier. */
const earlier = [
  null,
  { en: "The journal is full. For more, go back.", zh: "事件记录已满，更早的请拖回去看。" },
  { en: "Earlier events are being played again…", zh: "正在重放更早的事件……" },
  { en: "Kept from here on. For more, play again.", zh: "从这里才开始记录，更早的请重播。" },
];

/**
 * @param {CanvasRenderingContext2D} c @param {import("./theme.js").Theme} theme @param {import("./sequence.js").SequenceView} view
 * @param {import("./sequencelanes.js").Box | null} box @param {number} w @param {number} h
 * @returns {import("./sequencedense.js").Place[]} where each band can be clicked
 */
export function paint(c, theme, view, box, w, h) {
  const { scene, data, ordered, shown } = view;
  c.fillStyle = theme.paper;
  c.fillRect(0, 0, w, h);
  useFont(c, `${Math.round(12 * theme.scale)}px ${theme.font}`);
  /** @param {import("./frames.js").Text} text @param {number} x @param {number} y */
  const sentence = (text, x, y) => write(c, theme, say(text), x, y);
  if (!scene || !data || !box) return [];
  const left = box.left - box.step / 2;
  drawLanes(c, theme, scene, data, box);
  if (!ordered) drawTime(c, theme, box, niceStep((box.to - box.from) / Math.max(2, (box.bottom - box.top) / (44 * theme.scale))));
  c.save();
  c.beginPath();
  c.rect(0, box.top, w, box.bottom - box.top + 4);
  c.clip();
  drawDoings(c, theme, data, box);
  if (data.bins) drawDensities(c, theme, data, box);
  const bands = placeBands(data, box, theme.scale);
  drawBands(c, theme, data, box, bands, view.open);
  const chosen = [view.picked, view.focus, view.hover].map((id) => id || -1);
  const isHeavy = (/** @type {number} */ i) => data.lit > 0 && (data.way[i] > 0 || chosen.includes(data.id[i]));
  const letters = drawPackets(c, theme, scene, data, box, shown.filter((i) => !isHeavy(i)), chosen, false);
  drawMarks(c, theme, data, box, false);
  labelBands(c, theme, data, box, bands, letters, (count, kind) => (kind < 0 ? `${count} ${say(words.packets)}` : `${count} × ${say(scene.kinds[kind]?.label).split(/[:：]/)[0]}`));
  if (data.lit) {
    c.globalAlpha = veil;
    c.fillStyle = theme.paper;
    c.fillRect(left, box.top, w - left, h);
    c.globalAlpha = 1;
    drawLineage(c, theme, data, box);
  }
  drawPackets(c, theme, scene, data, box, shown.filter(isHeavy), chosen, true);
  drawMarks(c, theme, data, box, true);
  c.restore();
  if (box.to >= data.now || ordered) {
    c.strokeStyle = theme.accent;
    c.lineWidth = 1.5;
    c.beginPath();
    c.moveTo(left, box.bottom);
    c.lineTo(w, box.bottom);
    c.stroke();
  }
  const [middle, foot] = [(left + w) / 2, h - 7 * theme.scale];
  if (ordered) sentence(words.order, w / 2, foot);
  else if (data.bins) write(c, theme, fill(words.dense, data.total.toLocaleString("en")), w / 2, foot);
  else if (data.total === 0 && !data.earlier) sentence(data.others ? words.quiet : words.empty, middle, (box.top + box.bottom) / 2);
  const why = earlier[data.earlier];
  if (why) sentence(why, middle, ordered ? box.top + 10 : Math.max(box.top, timeY(box, data.from) - 24) + 10);
  return bands;
}

/** @param {CanvasRenderingContext2D} c @param {import("./theme.js").Theme} theme @param {string} text @param {number} x @param {number} y */
function write(c, theme, text, x, y) {
  c.textAlign = "center";
  c.textBaseline = "middle";
  c.fillStyle = theme.paper;
  c.fillRect(x - widthOf(c, text) / 2 - 4, y - 10, widthOf(c, text) + 8, 20);
  c.fillStyle = theme.muted;
  c.fillText(text, x, y);
}
