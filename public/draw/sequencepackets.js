// Packets in the sequence view: a line from lane to lane, its end, its letter.

import { meet } from "./sequencedense.js";
import { DOOMED, FLYING, lineOf, LOST, REFUSED } from "./sequencelanes.js";
import { cross } from "./shapes.js";
import { kindColor, textOn } from "./theme.js";

/** @typedef {import("./sequence.js").Sequence} Sequence */
/** @typedef {import("./sequencelanes.js").Box} Box */
/** @typedef {import("./sequencelanes.js").Line} Line */
/** @typedef {import("./theme.js").Theme} Theme */

const maxLettered = 120; // with more packets only the chosen ones have their letters

/**
 * @param {CanvasRenderingContext2D} c its font is set @param {Theme} theme @param {import("./frames.js").Scene} scene
 * @param {Sequence} q @param {Box} box @param {number[]} shown their places in the columns
 * @param {number[]} chosen packets that are picked, or about to be @param {boolean} heavy they are what is to be seen
 * @returns {import("./sequencedense.js").Place[]} where the letters are
 */
export function drawPackets(c, theme, scene, q, box, shown, chosen, heavy) {
  const crowded = shown.length > maxLettered;
  const size = 14 * theme.scale;
  /** @param {number} i */
  const color = (i) => kindColor(theme, scene.kinds[q.kind[i]]);
  for (const i of shown) {
    const line = lineOf(q, i, box);
    if (line.y1 < box.top) continue;
    const isChosen = chosen.includes(q.id[i]);
    c.strokeStyle = color(i);
    c.lineWidth = isChosen ? 3 : heavy && !crowded ? 2.5 : crowded ? 1 : 1.5;
    c.setLineDash(q.copy[i] ? [5, 4] : []);
    c.beginPath();
    c.moveTo(line.x0, line.y0);
    c.lineTo(line.x1, line.y1);
    c.stroke();
    c.setLineDash([]);
    if (q.end[i] <= box.to) drawEnd(c, q.fate[i], color(i), line, (crowded ? 2.5 : 4) * theme.scale);
    if (isChosen) {
      c.strokeStyle = q.id[i] === chosen[0] ? theme.accent : theme.ink;
      c.lineWidth = 1.5;
      c.strokeRect(line.x0 - 4, line.y0 - 4, 8, 8);
    }
  }
  // The letters lie over all lines, and never over each other: the newest first.
  /** @type {import("./sequencedense.js").Place[]} */
  const placed = [];
  for (const i of [...shown].reverse()) {
    if (crowded && !chosen.includes(q.id[i])) continue;
    const line = lineOf(q, i, box);
    if (line.y1 < box.top) continue;
    const part = q.fate[i] === FLYING || q.fate[i] === DOOMED ? 1 : 0.3;
    const x = line.x0 + (line.x1 - line.x0) * part;
    const y = Math.min(line.y0 + (line.y1 - line.y0) * part, box.bottom - size / 2); // whole, at the present too
    const place = { x: x - size / 2, y: y - size / 2, w: size, h: size };
    if (placed.some((other) => meet(place, other))) continue;
    placed.push(place);
    drawSquare(c, theme, scene.kinds[q.kind[i]]?.mark ?? "", color(i), q.copy[i] === 1, x, y, size);
  }
  return placed;
}

/** How a packet's line ends: an arrowhead where it arrived, a cross where it died. @param {CanvasRenderingContext2D} c @param {number} fate @param {string} color @param {Line} line @param {number} size */
function drawEnd(c, fate, color, line, size) {
  if (fate === FLYING || fate === DOOMED) return;
  c.strokeStyle = c.fillStyle = color;
  c.lineWidth = 2;
  c.beginPath();
  if (fate === LOST || fate === REFUSED) {
    cross(c, line.x1, line.y1, size);
    c.stroke();
    return;
  }
  const length = Math.hypot(line.x1 - line.x0, line.y1 - line.y0) || 1;
  const [ux, uy] = [(line.x1 - line.x0) / length, (line.y1 - line.y0) / length];
  c.moveTo(line.x1, line.y1);
  c.lineTo(line.x1 - ux * 2 * size - uy * size, line.y1 - uy * 2 * size + ux * size);
  c.lineTo(line.x1 - ux * 2 * size + uy * size, line.y1 - uy * 2 * size - ux * size);
  c.fill();
}

/** A packet's square with its kind's letter, hollow for a copy, as on the stage. @param {CanvasRenderingContext2D} c @param {Theme} theme @param {string} mark @param {string} color @param {boolean} copy @param {number} x @param {number} y @param {number} side */
function drawSquare(c, theme, mark, color, copy, x, y, side) {
  c.fillStyle = color;
  c.fillRect(x - side / 2, y - side / 2, side, side);
  if (copy) {
    c.fillStyle = theme.paper;
    c.fillRect(x - side / 2 + 1.5, y - side / 2 + 1.5, side - 3, side - 3);
  }
  c.fillStyle = copy ? theme.ink : textOn(color);
  c.textAlign = "center";
  c.textBaseline = "middle";
  c.fillText(mark, x, y + 0.5);
}
