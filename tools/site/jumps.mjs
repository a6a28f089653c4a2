// Makes a program of Go's faster: its jumps go straight to where they end.
//
// WebAssembly has no goto, so Go writes each function as (cmd/internal/obj/wasm)
//
//   loop  block block ... block
//     local.get 0  br_table      to the end of the block that local 0 names; 0 is the beginning
//   end  CODE  end  CODE ...  end
//
// and each jump, also that of an "if", as "i32.const N  local.set 0  br LOOP": through the
// table, which no processor foresees well and no browser takes out. But the block of a jump
// forwards is still open, so a plain "br" gets there. Nothing else reads local 0.
// Jumps backwards and goroutines that go on still take the table.

import { number, Reader } from "./binary.mjs";

const op = { block: 0x02, loop: 0x03, if: 0x04, end: 0x0b, br: 0x0c, brIf: 0x0d, brTable: 0x0e, get: 0x20, set: 0x21, const: 0x41, isZero: 0x45 };

/** The section of the code, with such jumps. @param {Buffer} section without its size */
export function straightened(section) {
  const input = new Reader(section, 0);
  const functions = input.number();
  /** @type {Buffer[]} */
  const out = [Buffer.from(number(functions))];
  for (let left = functions; left > 0; left--) {
    const end = input.number() + input.at;
    const body = straight(input, end);
    out.push(Buffer.from(number(body.length)), body);
  }
  return Buffer.concat(out);
}

/** One function. @param {Reader} input @param {number} end */
function straight(input, end) {
  /** @type {Buffer[]} */
  const out = [];
  const begin = input.at;
  let copied = begin;
  const replace = (/** @type {number} */ from, /** @type {number} */ to, /** @type {number[]} */ bytes) => {
    out.push(input.bytes.subarray(copied, from), Buffer.from(bytes));
    copied = to;
  };
  const follows = (/** @type {number} */ at, /** @type {number[]} */ ...bytes) => bytes.every((byte, i) => input.bytes[at + i] === byte);

  for (let locals = input.number(); locals > 0; locals--) {
    input.number(); // how many
    input.byte(); // of which type
  }
  let depth = 0; // of blocks, loops and ifs
  let loop = -1; // the depth of that around the table
  let open = 0; // the depth of the innermost of the table's blocks that has not ended
  /** @type {number[]} by the value of local 0: the depth of its block */
  let blocks = [];
  while (input.at < end) {
    const at = input.at;
    const code = input.byte();
    const numbers = operands(code, input);
    if (!numbers) return input.bytes.subarray(begin, (input.at = end)); // of a later Go: as it is, it works
    if (code === op.block || code === op.loop || code === op.if) {
      depth++;
      if (code === op.loop && blocks.length === 0) loop = depth;
    } else if (code === op.end) {
      open = Math.min(open, --depth);
    } else if (code === op.brTable && blocks.length === 0 && follows(at - 2, op.get, 0)) {
      open = depth;
      blocks = numbers.map((outwards) => open - outwards);
      // Nor does a call need the table.
      const called = [op.isZero, op.brIf, ...number(numbers[0]), op.get, 0];
      if (!follows(at - called.length, ...called)) replace(at, at, called);
    } else if (code === op.const && follows(input.at, op.set, 0, op.br)) {
      input.at += 3;
      const block = blocks[numbers[0]];
      if (depth - input.number() === loop && block <= open) replace(at, input.at, [op.br, ...number(depth - block)]);
    }
  }
  return Buffer.concat([...out, input.bytes.subarray(copied, end)]);
}

/** Reads on to the next instruction; null: this one is not known. @param {number} code @param {Reader} input */
function operands(code, input) {
  const numbers = [];
  const all = count(code, input);
  if (all < 0) return null;
  for (let left = all; left > 0; left--) numbers.push(input.number());
  if (code === 0x43 || code === 0x44) input.at += code === 0x43 ? 4 : 8; // a float
  return numbers;
}

/** How many numbers an instruction has, of those that Go writes; -1 for others. @param {number} code @param {Reader} input */
function count(code, input) {
  const among = (/** @type {number} */ first, /** @type {number} */ last) => code >= first && code <= last;
  if (among(0x43, 0xc4) || among(0x00, 0x01) || among(0x1a, 0x1b) || code === 0x05 || code === op.end || code === 0x0f) return 0;
  if (among(op.block, op.if) || among(op.br, op.brIf) || among(op.get, 0x24) || among(0x3f, 0x42) || code === 0x10) return 1;
  if (among(0x28, 0x3e) || code === 0x11) return 2; // loads, stores, call_indirect
  if (code === op.brTable) return input.number() + 1;
  const more = code === 0xfc ? input.number() : Infinity;
  if (more <= 7) return 0; // from floats to whole numbers
  if (more === 10 || more === 11) return 12 - more; // memory.copy, memory.fill
  return -1;
}
