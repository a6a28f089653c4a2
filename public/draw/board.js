// The board on a card: boxes in columns, joined by lines, as one draws them on a
// blackboard. What keeps something has corners, what only passes it on is round.
// The way of the latest message is heavy, as all is where things happen now.

import { head, labelOf } from "./boardlines.js";
import { boardSize, count, nameOf, othersIn, pad, planBoard } from "./boardplan.js";
import { cellText } from "./cells.js";
import { language, say } from "./language.js";
import { sizesAt } from "./rows.js";
import { describeRow } from "./rowwords.js";
import { drawStrip, drawTail } from "./strips.js";
import { squeeze, useFont, widthOf, write, writeIn } from "./texts.js";

/** @typedef {import("./boardplan.js").Board} Board */
/** @typedef {import("./boardplan.js").PlacedBox} PlacedBox */
/** @typedef {import("./boardlines.js").PlacedLine} PlacedLine */
/** @typedef {import("./theme.js").Theme} Theme */

const words = { now: { en: "now", zh: "当前" }, by: { en: "by", zh: "按" } };

const heavy = 2.5; // what is lit

/** @param {Theme} theme */
const font = (theme) => `12px ${theme.font}`;

/**
 * The size that a board would like to have at this scale of texts.
 * @param {CanvasRenderingContext2D} c @param {Theme} theme @param {Board} board @param {number[]} cells their widths so far, by column; widened here as needed
 */
export function measureBoard(c, theme, board, cells) {
  useFont(c, font(theme));
  const z = sizesAt(1);
  for (const { column, row } of board.boxes) {
    if (!row) continue;
    const texts = [...row.cells.map(cellText), say(row.sample)].filter(Boolean);
    cells[column] = Math.max(cells[column] ?? 0, z.square + z.gap, ...texts.map((text) => widthOf(c, text) + 10 + z.gap));
  }
  const { w, whole, h, bare } = boardSize(board, { text: (text) => widthOf(c, text), cell: cells });
  return { w: w * theme.scale, whole: whole * theme.scale, h: h * theme.scale, bare: bare * theme.scale };
}

/**
 * @param {CanvasRenderingContext2D} c @param {Theme} theme @param {Board} board @param {number[]} cells as measureBoard left them
 * @param {number} x @param {number} y @param {number} w @param {number} h @param {boolean} down its node has crashed
 */
export function drawBoard(c, theme, board, cells, x, y, w, h, down) {
  const s = theme.scale;
  c.save();
  c.beginPath();
  c.rect(x - 3, y - 3, w + 6, h + 6);
  c.clip();
  c.translate(x, y);
  c.scale(s, s);
  useFont(c, font(theme));
  const plan = planBoard(board, { text: (text) => widthOf(c, text), cell: cells }, w / s, h / s);
  // What is lit lies on top.
  for (const lit of [false, true]) {
    const lines = plan.lines.filter(({ line }) => Boolean(line.lit) === lit);
    for (const line of lines) drawLine(c, theme, line);
    for (const line of lines) drawLabel(c, theme, line);
  }
  for (const placed of plan.boxes) drawBox(c, theme, placed, cells[placed.box.column] ?? 0, down);
  c.restore();
}

/** @param {CanvasRenderingContext2D} c @param {Theme} theme @param {PlacedLine} line */
function drawLine(c, theme, { line, path, head: [x, y, toRight] }) {
  c.strokeStyle = c.fillStyle = line.lit ? theme.ink : theme.edge;
  c.lineWidth = line.lit ? heavy : 1;
  c.lineJoin = "round";
  c.beginPath();
  path.forEach((to, i) => {
    if (i === 0) c.moveTo(to[0], to[1]);
    else if (to.length === 2) c.lineTo(to[0], to[1]);
    else c.bezierCurveTo(to[0], to[1], to[2], to[3], to[4], to[5]);
  });
  c.stroke();
  const [long, half] = line.lit ? [head - 2, 5] : [head - 5, 3];
  c.beginPath();
  c.moveTo(x, y);
  for (const side of [-half, half]) c.lineTo(toRight ? x - long : x + long, y + side);
  c.fill();
}

/** @param {CanvasRenderingContext2D} c @param {Theme} theme @param {PlacedLine} line */
function drawLabel(c, theme, { line, label }) {
  if (!label) return;
  const [text, width] = squeeze(c, labelOf(line), label.w);
  const alpha = c.globalAlpha;
  c.globalAlpha = 1; // the line must not show through, on a dimmed card either
  c.fillStyle = theme.ground;
  c.fillRect(label.x - 2, label.y - 7, width + 4, 14);
  c.globalAlpha = alpha;
  c.fillStyle = line.lit ? theme.ink : theme.muted;
  c.textAlign = "left";
  write(c, text, label.x, label.y, width);
}

/** @param {CanvasRenderingContext2D} c @param {Theme} theme @param {PlacedBox} placed @param {number} cell @param {boolean} down */
function drawBox(c, theme, { box, column, x, y, w, h }, cell, down) {
  const wide = box.lit ? heavy : 1;
  c.fillStyle = theme.paper;
  c.strokeStyle = box.lit ? theme.ink : theme.edge;
  c.lineWidth = wide;
  c.beginPath();
  c.roundRect(x + wide / 2, y + wide / 2, w - wide, h - wide, box.row || (box.for && cell > 0) ? 0 : 9);
  c.fill();
  c.stroke();
  const middle = y + h / 2;
  c.textAlign = "left";
  c.fillStyle = theme.ink;
  if (box.for) {
    const others = othersIn(box);
    const name = writeIn(c, box.name, x + pad, middle, w - 2 * pad - widthOf(c, others) - 4);
    c.fillStyle = theme.muted;
    return write(c, others, x + pad + (name ? name + 4 : 0), middle);
  }
  writeIn(c, box.name, x + pad, middle, column.name);
  let at = x + pad + column.name + pad;
  const { row } = box;
  const held = row ? row.cells.length + (row.more ?? 0) : 0;
  // After a crash the kind may tell why no cells are shown: without a column of its own it takes theirs.
  const kind = column.kind || (down && held === 0 ? column.cells : 0);
  if (kind > 0) {
    c.fillStyle = theme.muted;
    writeIn(c, say(box.kind), at, middle, kind);
    at += kind + pad;
  }
  if (!row || held === 0) return;
  const room = x + w - pad - at;
  if (column.cells > count) {
    const z = { ...sizesAt(1), cell: Math.max(14, Math.min(18, h - 8)), square: Math.min(13, h - 7) }; // clear of a heavy border
    const high = row.cells.every((one) => !cellText(one)) ? z.square : z.cell;
    (row.form === "tail" ? drawTail : drawStrip)(c, theme, z, row, cell - z.gap, at, middle - high / 2, room, high);
  } else if (column.cells === count) {
    c.fillStyle = theme.ink;
    c.textAlign = "right";
    write(c, String(held), x + w - pad, middle);
  }
}

/** A board in words, its lit way first: "orders (topic) → tea by *.tea (now)". @param {Board} board @param {import("./frames.js").Sign[]} signs */
export function describeBoard({ boxes, lines }, signs = []) {
  const chinese = language() === "zh";
  /** @param {string} text @param {string[]} notes */
  const noted = (text, ...notes) => {
    const inside = notes.filter(Boolean).join(chinese ? "，" : ", ");
    return inside ? (chinese ? `${text}（${inside}）` : `${text} (${inside})`) : text;
  };
  const ways = [...lines].sort((a, b) => Number(b.lit ?? 0) - Number(a.lit ?? 0)).map((line) => {
    const [from, to] = [boxes[line.from], boxes[line.to]];
    const way = `${noted(nameOf(from), say(from.kind))} → ${nameOf(to)}`;
    const label = labelOf(line);
    return noted(label ? `${way} ${say(words.by)} ${label}` : way, line.lit ? say(words.now) : "");
  });
  const inside = boxes.flatMap((box, i) => {
    const row = box.row?.cells.length ? describeRow(box.row, signs) : "";
    const joined = lines.some((line) => line.from === i || line.to === i);
    return row || !joined ? [`${noted(nameOf(box), say(box.kind))}${row ? (chinese ? "：" : ": ") + row : ""}`] : [];
  });
  return [...ways, ...inside].join("; ");
}
