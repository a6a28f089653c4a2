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
//
// The table keeps only the places that need it: where a jump backwards ends, and where a
// goroutine goes on. A browser keeps values in registers across all others.

import { number } from "./numbers.mjs";
import { editedCode } from "./edits.mjs";
import { op, operands } from "./instructions.mjs";

/** @typedef {import("./numbers.mjs").Reader} Reader */
/** @typedef {import("./edits.mjs").Edit} Edit */

const noResult = 0x40;

// Go's own stack pointer is global 0, and a function keeps a copy in local 1.
const beforeCall = [op.get, 1, op.const, 8, op.subtract];
// A call returns 1 if its goroutine has stopped: then all callers return, too.
const afterCall = [op.getGlobal, 0, op.set, 1, op.brIf];

/** The section of the code, with such jumps. @param {Buffer} section without its size */
export const straightened = (section) => editedCode(section, editsOf);

/** What is to be changed in one function. A block is known by its depth. @param {Reader} input @param {number} end */
function editsOf(input, end) {
  /** @type {Edit[]} */
  const edits = [];
  /** @type {Table | undefined} */
  let table;
  let loop = { at: 0, depth: -1 }; // around the table
  let depth = 0; // of blocks, loops and ifs
  let open = 0; // the innermost of the table's blocks that has not ended
  let before = op.end; // the last instruction
  while (input.at < end) {
    const at = input.at;
    const code = input.byte();
    const numbers = operands(code, input);
    if (!numbers) return []; // of a later Go: as it is, it works
    if (code === op.brIf && !table) return []; // it has none, or is straight already
    if (code === op.block || code === op.loop || code === op.if) {
      depth++;
      if (code === op.loop && !table) loop = { at, depth };
    } else if (code === op.end) {
      // A goroutine goes on after a call, or, when it has recovered, before that of its deferred functions.
      let next = input.at;
      while (input.bytes[next] === op.nothing) next++;
      if (depth === open && (before === op.brIf || input.has(next, beforeCall))) table?.needed.add(depth);
      open = Math.min(open, --depth);
    } else if (code === op.brTable && !table && input.has(at - 2, [op.get, 0])) {
      open = depth;
      table = { from: at - 2, to: input.at, depth, blocks: numbers.map((outwards) => depth - outwards), needed: new Set([depth]), loops: false };
    } else if (code === op.const && table && input.has(input.at, [op.set, 0, op.br])) {
      input.at += 3;
      if (depth - input.number() !== loop.depth) return [];
      const block = table.blocks[numbers[0]];
      if (block <= open) {
        edits.push({ from: at, to: input.at, bytes: [op.br, ...number(depth - block)] });
      } else {
        table.needed.add(block);
        table.loops = true;
      }
    } else if (code === op.call && table && depth > open && input.has(input.at, afterCall)) {
      // Within an "if", Go calls only for a panic or a larger stack, and those always stop the
      // goroutine. A browser that knows this saves no registers for them.
      const from = input.at;
      input.at += afterCall.length;
      input.number();
      edits.push({ from, to: input.at, bytes: [op.return] });
    }
    before = code;
  }
  if (!table) return [];
  const noLoop = loop.depth > 0 && !table.loops ? [{ from: loop.at, to: loop.at + 1, bytes: [op.block] }] : [];
  return [...noLoop, { from: table.from, to: table.to, bytes: shortened(table) }, ...edits];
}

/**
 * @typedef {object} Table
 * @property {number} from
 * @property {number} to
 * @property {number} depth
 * @property {number[]} blocks by the value of local 0
 * @property {Set<number>} needed the blocks that are left by the table
 * @property {boolean} loops there is a jump backwards
 */

/** The table's instructions. A call goes past them, and a place that is not needed is a trap. @param {Table} table */
function shortened({ depth, blocks, needed }) {
  const outwards = blocks.map((block) => (needed.has(block) ? depth - block + 1 : 0));
  return [
    op.get, 0, op.isZero, op.brIf, 0,
    op.block, noResult, op.get, 0, op.brTable, ...number(blocks.length - 1), ...outwards.flatMap(number), op.end, op.unreachable,
  ];
}
