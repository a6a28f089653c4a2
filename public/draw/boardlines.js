// How the lines of a board run, and where their labels stand.
//
// Between two columns a line first crosses over, then runs level to its box, and
// its label stands on that level piece: so no line runs through a label. A line
// within a column goes along on its left, and has its label above or below its box.

/** @typedef {import("./boardplan.js").Column} Column */
/** @typedef {import("./boardplan.js").PlacedBox} PlacedBox */
/** @typedef {import("./boardplan.js").Line} Line */
/** @typedef {import("./boardorder.js").Stop} Stop */
/** @typedef {import("./boardorder.js").Joint} Joint */
/** @typedef {[x: number, y: number, toRight: boolean]} Head */
/** @typedef {{line: Line, path: number[][], head: Head, label: {x: number, y: number, w: number} | null}} PlacedLine path: a point, then points, or curves to points */

export const head = 12; // pixels for an arrowhead and a short piece of its line
export const labelHeight = 15;
const beside = 8; // between lines within a column
const labelGap = 10;

/** @param {Line} line */
export const labelOf = ({ label = "", lit, for: all = 1 }) => (all > 1 && !lit ? `${label} +${all - 1}`.trim() : label);

/** What lies between a column and where lines cross over to it. @param {Column} column @param {boolean} isFirst */
export function before(column, isFirst) {
  return isFirst && column.beside === 0 ? 0 : head + column.beside * beside + column.lanes * (column.label > 0 ? column.label + labelGap : 0);
}

/**
 * @param {import("./boardorder.js").Order} order @param {Column[]} columns @param {PlacedBox[]} boxes
 * @param {boolean} all lines have their labels, not only those that are lit
 * @returns {PlacedLine[]}
 */
export function runs(order, columns, boxes, all) {
  /** @type {PlacedLine[]} */
  const lines = [];
  const turns = columns.map(() => ({ within: 0, labelled: 0 }));
  const at = new Map(order.columns.flatMap((stops, i) => stops.map((stop) => [stop, i])));
  /** @param {Stop} stop */
  const indexOf = (stop) => at.get(stop) ?? 0;
  const ways = order.ways.filter((way) => way.length > 0).sort((a, b) => a[a.length - 1].y1 - b[b.length - 1].y1);
  for (const way of ways) {
    const [{ line, from }, { to }] = [way[0], way[way.length - 1]];
    const [i, text] = [indexOf(to), labelOf(line)];
    const isWithin = i === indexOf(from);
    const turn = isWithin ? turns[i].within++ : text ? turns[i].labelled++ : 0;
    if (!line.lit && (from.rest || to.rest)) continue; // that box stands for several: the line would not say which
    const placed = isWithin ? within(way[0], boxes, columns[i], turn) : between(way, boxes, way.map((joint) => columns[indexOf(joint.to)]), turn);
    const { x, y, w } = placed.label;
    const isSeen = text && (all || line.lit) && w >= 12 && !lines.some(({ label }) => label?.x === x && Math.abs(label.y - y) < 9);
    lines.push({ ...placed, label: isSeen ? placed.label : null });
  }
  return lines;
}

/** @param {Joint[]} way @param {PlacedBox[]} boxes @param {Column[]} columns that it comes to @param {number} turn of its label */
function between(way, boxes, columns, turn) {
  const [{ line, from, y0 }, { to, y1 }] = [way[0], way[way.length - 1]];
  const toRight = line.to === to.box;
  const start = boxes[from.box].x + boxes[from.box].w;
  let x = start;
  const path = [[x, y0]];
  if (!toRight) path.push([(x += head), y0]);
  way.forEach((joint, i) => {
    const column = columns[i];
    const level = column.x - before(column, false);
    const middle = (x + level) / 2;
    path.push([middle, joint.y0, middle, joint.y1, level, joint.y1]);
    x = joint.to === to ? column.x : column.x + column.w;
    path.push([x, joint.y1]);
  });
  const column = columns[columns.length - 1];
  const lane = column.lanes - 1 - (turn % column.lanes);
  const label = { x: column.x - before(column, false) + lane * (column.label + labelGap) + 4, y: y1, w: column.label };
  return { line, path, head: /** @type {Head} */ (toRight ? [column.x, y1, true] : [start, y0, false]), label };
}

/** @param {Joint} joint @param {PlacedBox[]} boxes @param {Column} column @param {number} turn */
function within({ line, from, to }, boxes, column, turn) {
  const [start, end] = [boxes[from.box], boxes[to.box]];
  const down = start.y < end.y ? 1 : -1;
  const [y0, y1] = [start.y + start.h / 2 + 4 * down, end.y + end.h / 2 - 4 * down];
  const x = column.x - head - turn * beside;
  const nth = (down > 0 ? to.above : to.below).findIndex((joint) => joint.line === line) + 0.5;
  const label = { x: column.x - head + 4, y: end.y + end.h / 2 - down * (end.h / 2 + nth * labelHeight), w: column.w + head - 4 };
  return { line, path: [[column.x, y0], [x, y0], [x, y1], [column.x, y1]], head: /** @type {Head} */ ([column.x, y1, true]), label };
}
