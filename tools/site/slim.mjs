// Makes a program of Go's a quarter smaller to download, and faster (jumps.mjs, offsets.mjs).
// It does the same, but its stack traces name functions only: no lines, no arguments, no inlined calls.
//
//   node slim.mjs PROGRAM TO
//
// Go's linker writes the data as up to 100,000 pieces, to leave out the zeros between them.
// Each piece says where it goes, which costs more than zeros once all is compressed.
// And each function has tables of its lines, arguments and inlined calls, which only a stack trace reads.

import { createHash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { number, Reader } from "./numbers.mjs";
import { straightened } from "./jumps.mjs";
import { folded } from "./offsets.mjs";

const codeSection = 10;
const dataSection = 11;
const maxZeros = 1024; // between two pieces that become one

/** Where the fields of Go's record of a function are, in bytes. */
const field = { stackPointer: 16, files: 20, lines: 24, npcdata: 28, firstLine: 36, funcID: 40, nfuncdata: 43, pcdata: 44 };
const unusedPcdata = [0, 2, 3]; // UnsafePoint (for signals, which WebAssembly has not), InlTreeIndex, ArgLiveIndex
const unusedFuncdata = [3, 5, 6]; // InlTree, ArgInfo, ArgLiveInfo

/** A piece of memory with its content. @typedef {{at: number, bytes: Uint8Array}} Piece */

/**
 * The slim form of the program in a file. It takes a second for 15 MB, so it is kept in FILE.slim,
 * behind a digest of the program and of the scripts that have made it.
 * @param {string} file
 */
export function slimOf(file) {
  const program = readFileSync(file);
  const scripts = ["slim", "jumps", "offsets", "edits", "instructions", "numbers"].map((name) => readFileSync(new URL(`${name}.mjs`, import.meta.url)));
  const digest = createHash("sha256").update(Buffer.concat(scripts)).update(program).digest();
  const keptIn = `${file}.slim`;
  const kept = existsSync(keptIn) ? readFileSync(keptIn) : Buffer.alloc(0);
  if (kept.subarray(0, digest.length).equals(digest)) return kept.subarray(digest.length);
  const made = slim(program);
  writeFileSync(`${keptIn}.new`, Buffer.concat([digest, made]));
  renameSync(`${keptIn}.new`, keptIn); // a build that is cut short leaves no half
  return made;
}

/** @param {Buffer} program */
export function slim(program) {
  const out = [program.subarray(0, 8)];
  for (const input = new Reader(program, 8); input.at < program.length; ) {
    const start = input.at;
    const section = input.byte();
    const end = input.number() + input.at;
    if (section === codeSection || section === dataSection) {
      const body = section === codeSection ? folded(straightened(program.subarray(input.at, end))) : written(joined(read(input)));
      out.push(Buffer.from([section, ...number(body.length)]), body);
    } else {
      out.push(program.subarray(start, end));
    }
    input.at = end;
  }
  return Buffer.concat(out);
}

/** The pieces as Go writes them: all in memory 0, each at a constant address below 2 GB. @param {Reader} input */
function read(input) {
  /** @type {Piece[]} */
  const pieces = [];
  for (let left = input.number(); left > 0; left--) {
    if (input.byte() !== 0 || input.byte() !== 0x41) throw new Error("slim.mjs: a piece of data without a constant address: Go has none");
    const at = input.number();
    input.byte(); // the address's end
    const length = input.number();
    pieces.push({ at, bytes: input.bytes.subarray(input.at, input.at + length) });
    input.at += length;
  }
  return pieces.sort((a, b) => a.at - b.at);
}

/** Joins what has few zeros between, without the tables for traces. @param {Piece[]} pieces */
function joined(pieces) {
  const last = pieces.at(-1);
  const memory = Buffer.alloc(last ? last.at + last.bytes.length : 0);
  for (const { at, bytes } of pieces) memory.set(bytes, at);
  dropTraces(memory);

  /** @type {Piece[]} */
  const found = [];
  let from = 0;
  pieces.forEach(({ at, bytes }, i) => {
    const end = at + bytes.length;
    if (i + 1 < pieces.length && pieces[i + 1].at - end <= maxZeros) return;
    found.push({ at: pieces[from].at, bytes: memory.subarray(pieces[from].at, end) });
    from = i + 1;
  });
  return found;
}

/** @param {Piece[]} pieces */
function written(pieces) {
  const parts = pieces.flatMap(({ at, bytes }) => [Buffer.from([0, 0x41, ...signed(at), 0x0b, ...number(bytes.length)]), bytes]);
  return Buffer.concat([Buffer.from(number(pieces.length)), ...parts]);
}

/** A number that has a sign, which is the highest bit of the last seven. @param {number} value not below 0 */
function signed(value) {
  const bytes = number(value);
  const last = bytes.length - 1;
  return bytes[last] < 64 ? bytes : [...bytes.slice(0, last), bytes[last] | 128, 0];
}

/**
 * Fills the tables that only stack traces read with zeros. They are as runtime/symtab.go has them
 * (pcHeader), runtime/runtime2.go (_func) and internal/abi/symtab.go; a Go with others keeps its own.
 * @param {Buffer} memory
 */
function dropTraces(memory) {
  const header = Buffer.from([0xf1, 0xff, 0xff, 0xff, 0, 0, 1, 8]); // since Go 1.20, for WebAssembly
  let start = memory.indexOf(header);
  while (start % 8 !== 0 && start >= 0) start = memory.indexOf(header, start + 1);
  if (start < 0) return;
  const word = (/** @type {number} */ i) => Number(memory.readBigUInt64LE(start + 8 * i));
  const functions = word(1);
  const tables = start + word(7);
  const index = start + word(8);

  /** The tables share what is equal, so some of this may be others', too. */
  const kept = new Uint8Array(index - tables);
  for (let i = 0; i < functions; i++) {
    const at = index + memory.readUInt32LE(index + 8 * i + 4);
    memory.writeUInt32LE(0, at + field.files); // there is no such table
    memory.writeUInt32LE(0, at + field.lines);
    memory.writeUInt32LE(0, at + field.firstLine);
    const pcdata = Array.from({ length: memory.readUInt32LE(at + field.npcdata) }, (_, n) => at + field.pcdata + 4 * n);
    const funcdata = Array.from({ length: memory[at + field.nfuncdata] }, (_, n) => at + field.pcdata + 4 * (pcdata.length + n));
    // Wrappers and the runtime's special functions stay whole: recover counts the calls inlined in them.
    if (memory[at + field.funcID] === 0) {
      pcdata.forEach((entry, n) => unusedPcdata.includes(n) && memory.writeUInt32LE(0, entry));
      funcdata.forEach((entry, n) => unusedFuncdata.includes(n) && memory.writeInt32LE(-1, entry));
    }
    for (const entry of [at + field.stackPointer, ...pcdata]) keep(memory.readUInt32LE(entry));
  }
  memory.fill(0, start + word(5), tables); // the files' names
  kept.forEach((keeps, i) => {
    if (!keeps) memory[tables + i] = 0;
  });

  /** Keeps a table: pairs of numbers, and a 0. @param {number} from 0: there is none */
  function keep(from) {
    if (from === 0 || kept[from]) return;
    const table = new Reader(memory, tables + from);
    do {
      table.number();
      table.number();
    } while (memory[table.at] !== 0);
    kept.fill(1, from, table.at - tables);
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [program, to] = process.argv.slice(2);
  writeFileSync(to, slimOf(program));
}
