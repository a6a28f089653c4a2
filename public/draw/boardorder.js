// Who stands above whom on a board: each column in the order of what it is joined
// to on its left, so that few lines cross; and what is left out where a column has
// no room for all.

/** @typedef {import("./boardplan.js").Board} Board */
/** @typedef {import("./boardplan.js").Line} Line */
/**
 * A place in a column: a box, or a line that passes by on its way to another column.
 * @typedef {object} Stop
 * @property {number} box by its place in the board's boxes; -1 for a line
 * @property {boolean} rest a box that stands for others
 * @property {Joint[]} left @property {Joint[]} right what comes to its two sides, from top to bottom
 * @property {Joint[]} above @property {Joint[]} below lines from its own column, by where they come from
 * @property {number} y of its middle @property {number} h
 */
/** @typedef {{line: Line, from: Stop, to: Stop, y0: number, y1: number}} Joint a line's piece from a column to the next one, with its two heights, or from stop to stop of one column */
/** @typedef {{columns: Stop[][], ways: Joint[][]}} Order columns: from top to bottom; ways: the pieces of each line, from left to right */

/** @param {Board} board @returns {Order} */
export function ordered({ boxes, lines }) {
  const used = [...new Set(boxes.map((box) => box.column))].sort((a, b) => a - b);
  /** @type {Stop[][]} */
  const columns = used.map(() => []);
  /** @param {number} box @param {number} column */
  const add = (box, column) => {
    const stop = /** @type {Stop} */ ({ box, rest: Boolean(boxes[box]?.for), left: [], right: [], above: [], below: [], y: 0, h: 0 });
    columns[column].push(stop);
    return stop;
  };
  const at = boxes.map((box) => used.indexOf(box.column));
  const stops = at.map((column, i) => add(i, column));
  const ways = lines.map((line) => {
    const { from, to } = line;
    if (from === to) return [];
    if (at[from] === at[to]) return [{ line, from: stops[from], to: stops[to], y0: 0, y1: 0 }];
    const [left, right] = at[from] < at[to] ? [from, to] : [to, from];
    /** @type {Joint[]} */
    const way = [];
    let last = stops[left];
    for (let column = at[left] + 1; column <= at[right]; column++) {
      const joint = { line, from: last, to: column === at[right] ? stops[right] : add(-1, column), y0: 0, y1: 0 };
      joint.from.right.push(joint);
      joint.to.left.push(joint);
      way.push(joint);
      last = joint.to;
    }
    return way;
  });
  /** @type {Map<Stop, number>} */
  const ranks = new Map();
  /** @param {Stop} stop */
  const rank = (stop) => ranks.get(stop) ?? 0;
  for (const column of columns) {
    if (column !== columns[0]) sortBy(column, ({ rest, left }) => (rest ? NaN : left.reduce((sum, { from }) => sum + rank(from), 0) / left.length));
    column.forEach((stop, i) => ranks.set(stop, i));
  }
  for (const stop of columns.flat()) {
    sortBy(stop.left, ({ from }) => rank(from));
    sortBy(stop.right, ({ to }) => rank(to));
  }
  for (const [joint] of ways) {
    if (joint && !joint.from.right.includes(joint)) joint.to[rank(joint.from) < rank(joint.to) ? "above" : "below"].push(joint);
  }
  return { columns, ways };
}

/**
 * Sorts by a key; what has NaN comes last: a box that nothing leads to, or that stands for others.
 * @template T @param {T[]} list @param {(one: T) => number} key
 */
function sortBy(list, key) {
  /** @param {T} one */
  const of = (one) => (Number.isNaN(key(one)) ? 1e9 : key(one));
  list.sort((a, b) => of(a) - of(b));
}

/**
 * A board with one line between two boxes, and so many boxes in a column: the last
 * one stands for all that are left out, and has the name of a lit one.
 * @param {Board} board @param {number} most @returns {Board}
 */
export function fold(board, most) {
  /** @type {Board} */
  const folded = { boxes: [], lines: [] };
  /** @type {Map<number, {met: number, last: number}>} */
  const columns = new Map();
  const places = board.boxes.map((box) => {
    const all = board.boxes.filter(({ column }) => column === box.column).length;
    const column = columns.get(box.column) ?? { met: 0, last: -1 };
    columns.set(box.column, column);
    if (all > most && ++column.met > most) {
      const rest = folded.boxes[column.last];
      rest.for = (rest.for ?? 1) + (box.for ?? 1);
      if (box.lit && !rest.lit) [rest.lit, rest.name] = [true, box.name];
    } else {
      column.last = folded.boxes.length;
      folded.boxes.push(all > most && column.met === most ? { name: box.lit ? box.name : "", column: box.column, lit: box.lit, for: box.for ?? 1 } : box);
    }
    return column.last;
  });
  /** @type {Map<string, Line>} */
  const lines = new Map();
  for (const line of board.lines) {
    const ends = { from: places[line.from], to: places[line.to] };
    const key = `${ends.from} ${ends.to}`;
    const before = lines.get(key);
    if (!before) lines.set(key, { ...line, ...ends });
    else lines.set(key, { ...(line.lit && !before.lit ? line : before), ...ends, for: (before.for ?? 1) + (line.for ?? 1) });
  }
  folded.lines = [...lines.values()];
  return folded;
}
