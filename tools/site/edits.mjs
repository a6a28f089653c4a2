// Changes the instructions in a program's section of code, function by function.

import { number, Reader } from "./numbers.mjs";

/** Bytes in the place of others. @typedef {{from: number, to: number, bytes: number[]}} Edit */

/**
 * @param {Buffer} section without its size
 * @param {(input: Reader, end: number) => Edit[]} editsOf reads one function from its first instruction on; the edits are in their order
 */
export function editedCode(section, editsOf) {
  const input = new Reader(section, 0);
  const functions = input.number();
  /** @type {Buffer[]} */
  const out = [Buffer.from(number(functions))];
  for (let left = functions; left > 0; left--) {
    const end = input.number() + input.at;
    const begin = input.at;
    for (let locals = input.number(); locals > 0; locals--) {
      input.number(); // how many
      input.byte(); // of which type
    }
    const body = edited(section, begin, end, editsOf(input, end));
    out.push(Buffer.from(number(body.length)), body);
    input.at = end;
  }
  return Buffer.concat(out);
}

/** @param {Buffer} section @param {number} begin @param {number} end @param {Edit[]} edits */
function edited(section, begin, end, edits) {
  const body = Buffer.alloc(edits.reduce((size, { from, to, bytes }) => size + bytes.length - (to - from), end - begin));
  let [read, written] = [begin, 0];
  for (const { from, to, bytes } of edits) {
    while (read < from) body[written++] = section[read++]; // so few that copy would take longer
    for (const byte of bytes) body[written++] = byte;
    read = to;
  }
  section.copy(body, written, read, end);
  return body;
}
