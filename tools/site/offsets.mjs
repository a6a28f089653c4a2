// Makes a program of Go's smaller and faster: loads and stores add their own offsets.
//
// Go passes arguments and results on its stack, and finds each by a sum in 64 bits:
//
//   local.get 1  i64.extend_i32_u  i64.const 24  i64.add  i32.wrap_i64  VALUE  i64.store
//
// A browser has to compute that, for the sum could wrap around at 4 GB. No frame does, so it is
//
//   local.get 1  VALUE  i64.store offset=24

import { number, Reader } from "./numbers.mjs";
import { editedCode } from "./edits.mjs";
import { arity, isLoad, isStore, op, operands } from "./instructions.mjs";

/** @typedef {import("./edits.mjs").Edit} Edit */

const stackPointer = 1; // the local
const beforeOffset = [op.extend, op.const64];
const afterOffset = [op.add64, op.wrap];
const sign = 0x40; // in a constant's last byte

/** The section of the code, with such offsets. @param {Buffer} section without its size */
export const folded = (section) => editedCode(section, editsOf);

/** What is to be changed in one function. @param {Reader} input @param {number} end */
function editsOf(input, end) {
  /** @type {Edit[]} */
  const edits = [];
  while (input.at < end) {
    const code = input.byte();
    const numbers = operands(code, input);
    if (!numbers) return []; // of a later Go: as it is, it works
    if (code === op.get && numbers[0] === stackPointer && input.has(input.at, beforeOffset)) edits.push(...fold(input.bytes, input.at));
  }
  return edits.sort((a, b) => a.from - b.from); // a store's value can have loads
}

/** The edits for the sum that begins there; none if it is no address. @param {Buffer} bytes @param {number} from @returns {Edit[]} */
function fold(bytes, from) {
  const input = new Reader(bytes, from + beforeOffset.length);
  const offset = input.number();
  if (bytes[input.at - 1] & sign || !input.has(input.at, afterOffset)) return [];
  input.at += afterOffset.length;
  const sum = { from, to: input.at, bytes: [] };
  if (!readToAccess(input)) return [];
  input.number(); // the alignment
  const at = input.at;
  const both = offset + input.number();
  return [sum, { from: at, to: input.at, bytes: number(both) }];
}

/** Reads on to the operands of the load or store whose address was just made; false: none is in sight. @param {Reader} input */
function readToAccess(input) {
  for (let above = 0; ; ) { // values on top of the address
    const code = input.byte();
    if ((above === 0 && isLoad(code)) || (above === 1 && isStore(code))) return true;
    if (arity(code) > above) return false;
    above += 1 - arity(code);
    operands(code, input);
  }
}
