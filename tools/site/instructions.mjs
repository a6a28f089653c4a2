// The instructions of WebAssembly that Go writes.

/** @typedef {import("./numbers.mjs").Reader} Reader */

export const op = {
  unreachable: 0x00, nothing: 0x01, block: 0x02, loop: 0x03, if: 0x04, end: 0x0b, br: 0x0c, brIf: 0x0d, brTable: 0x0e,
  return: 0x0f, call: 0x10, get: 0x20, set: 0x21, getGlobal: 0x23, const: 0x41, isZero: 0x45, subtract: 0x6b,
  tee: 0x22, const64: 0x42, isZero64: 0x50, add64: 0x7c, wrap: 0xa7, extend: 0xad,
};

/** @param {number} code @param {number} first @param {number} last */
const among = (code, first, last) => code >= first && code <= last;

export const isLoad = (/** @type {number} */ code) => among(code, 0x28, 0x35);
export const isStore = (/** @type {number} */ code) => among(code, 0x36, 0x3e);

/** Of how many values an instruction makes one; Infinity if it does something else, or is rare. @param {number} code */
export function arity(code) {
  if (code === op.get || code === op.getGlobal || among(code, op.const, 0x44)) return 0;
  if (code === op.tee || code === op.isZero || code === op.isZero64 || isLoad(code) || among(code, op.wrap, 0xc4)) return 1; // the last are conversions
  if (among(code, 0x46, 0x66) || among(code, op.add64, 0x8a)) return 2; // comparisons, arithmetic of 64 bits
  return Infinity;
}

/** Reads on to the next instruction; null: this one is not known. @param {number} code @param {Reader} input */
export function operands(code, input) {
  const numbers = [];
  const all = count(code, input);
  if (all < 0) return null;
  for (let left = all; left > 0; left--) numbers.push(input.number());
  if (code === 0x43 || code === 0x44) input.at += code === 0x43 ? 4 : 8; // a float
  return numbers;
}

/** How many numbers an instruction has, of those that Go writes; -1 for others. @param {number} code @param {Reader} input */
function count(code, input) {
  if (among(code, 0x43, 0xc4) || among(code, 0x00, 0x01) || among(code, 0x1a, 0x1b) || code === 0x05 || code === op.end || code === op.return) return 0;
  if (among(code, op.block, op.if) || among(code, op.br, op.brIf) || among(code, op.get, 0x24) || among(code, 0x3f, 0x42) || code === op.call) return 1;
  if (isLoad(code) || isStore(code) || code === 0x11) return 2; // the last is call_indirect
  if (code === op.brTable) return input.number() + 1;
  const more = code === 0xfc ? input.number() : Infinity;
  if (more <= 7) return 0; // from floats to whole numbers
  if (more === 10 || more === 11) return 12 - more; // memory.copy, memory.fill
  return -1;
}
