// One cell of a card: a box with a text. Its colour tells what it is, and its
// look how it stands, by shape, for those who see no colours: a heavy border
// where things happen now, hatching where something waits, a stroke through what is
// dead, a broken border where it is idle.

import { language } from "./language.js";
import { squeeze, widthOf, write } from "./texts.js";

/** @typedef {import("./theme.js").Theme} Theme */
/** @typedef {[en: string, zh: string, color: string, look: number, value: number, max: number]} Cell as the engine sends it: Cell in wasm/api */

export const leastMargin = 2.5; // beside a cell's text, in pixels

export const LIT = 1;
export const HATCHED = 2;
export const CROSSED = 3;
export const FADED = 4;

/** @param {Cell} cell */
export function cellText(cell) {
  return (language() === "zh" && cell[1]) || cell[0];
}

/** The number of the message that a cell stands for, -1 if it stands for none. @param {Cell} cell */
export function messageOf(cell) {
  const number = /#(\d+)/.exec(cell[0]);
  if (number) return Number(number[1]);
  if (cell[5] < 0) return cell[4]; // its text says something else, such as an offset
  return cell[0] || cell[5] || !cell[4] ? -1 : cell[4]; // a square
}

/** How much of a cell is filled, 0 to 1; -1 when it is none that fills. @param {Cell} cell */
export function fillOf(cell) {
  return cell[5] > 0 ? Math.max(0, Math.min(1, cell[4] / cell[5])) : -1;
}

/**
 * @param {CanvasRenderingContext2D} c its font is set
 * @param {Theme} theme @param {Cell} cell
 * @param {number} x @param {number} y @param {number} w @param {number} h
 * @param {CanvasTextAlign} [align]
 */
export function drawCell(c, theme, cell, x, y, w, h, align = "center") {
  theme.oncell?.(cell, x, y, w, h);
  const look = cell[3];
  const color = cell[2] ? theme.color(cell[2]) : theme.muted;
  c.fillStyle = theme.paper;
  c.fillRect(x, y, w, h);
  drawFill(c, cell, color, x, y, w, h);
  if (look === HATCHED) hatch(c, color, x, y, w, h);
  c.strokeStyle = look === LIT ? theme.ink : cell[2] ? color : theme.edge;
  c.lineWidth = look === LIT ? Math.min(2.5, h / 8) : 1; // less in a low cell, clear of the letters' feet
  c.setLineDash(look === FADED ? [3, 3] : []);
  const inset = c.lineWidth / 2;
  c.strokeRect(x + inset, y + inset, w - 2 * inset, h - 2 * inset);
  c.setLineDash([]);
  const text = cellText(cell);
  if (text) {
    const margin = Math.max(leastMargin, Math.min(6, (w - widthOf(c, text)) / 2)); // it gives way before the letters do
    const [shown, taken] = squeeze(c, text, w - 2 * margin);
    c.textAlign = align;
    const at = align === "left" ? x + margin : x + w / 2;
    if (look === HATCHED) {
      const width = taken + 4;
      c.fillStyle = theme.paper; // keeps the lines away from the letters
      c.fillRect(align === "left" ? at - 2 : at - width / 2, y + 3, width, h - 6);
    }
    c.fillStyle = look === FADED || look === CROSSED ? theme.muted : theme.ink;
    write(c, shown, at, y + h / 2, taken);
  }
  if (look === CROSSED) strike(c, theme, x, y, w, h); // over the letters: they may fill the cell
  if ((theme.followed ?? -1) >= 0 && messageOf(cell) === theme.followed) {
    c.strokeStyle = theme.accent;
    c.lineWidth = 3;
    c.strokeRect(x, y, w, h);
  }
}

/** @param {CanvasRenderingContext2D} c @param {Cell} cell @param {string} color @param {number} x @param {number} y @param {number} w @param {number} h */
function drawFill(c, cell, color, x, y, w, h) {
  const part = fillOf(cell);
  const [look, plain] = [cell[3], !cell[2]];
  if (look === HATCHED || look === FADED || (plain && part < 0)) return;
  c.fillStyle = color;
  const alpha = c.globalAlpha; // less where the whole card is dimmed
  if (part >= 0) {
    c.globalAlpha = 0.4 * alpha;
    c.fillRect(x, y, w * part, h);
  } else {
    c.globalAlpha = (cellText(cell) ? 0.28 : 1) * alpha; // a square without a text is all colour
    c.fillRect(x, y, w, h);
  }
  c.globalAlpha = alpha;
}

const hatchStep = 5; // pixels from line to line

/**
 * Fills a box with slanted lines.
 * @param {CanvasRenderingContext2D} c @param {string} color
 * @param {number} x @param {number} y @param {number} w @param {number} h
 */
export function hatch(c, color, x, y, w, h) {
  c.strokeStyle = color;
  c.lineWidth = 1.1;
  c.beginPath();
  // Along a line, x + y stays the same: alike in all boxes, so that lines go on from one to the next.
  for (let sum = Math.ceil((x + y) / hatchStep) * hatchStep; sum < x + w + y + h; sum += hatchStep) {
    c.moveTo(Math.max(x, sum - y - h), Math.min(y + h, sum - x));
    c.lineTo(Math.min(x + w, sum - y), Math.max(y, sum - x - w));
  }
  c.stroke();
}

/** @param {CanvasRenderingContext2D} c @param {Theme} theme @param {number} x @param {number} y @param {number} w @param {number} h */
function strike(c, theme, x, y, w, h) {
  c.strokeStyle = theme.ink;
  c.lineWidth = 1.5;
  c.beginPath();
  c.moveTo(x + 2, y + h - 2);
  c.lineTo(x + w - 2, y + 2);
  c.stroke();
}
