// Makes a program of Go's a quarter smaller to download, and faster (jumps.mjs, offsets.mjs).
// It does the same, but its stack traces name functions only: no lines, no arguments, no inlined calls.
//
//   node slim.mjs PROGRAM TO
//
// Go's linker writes the data as up to 100,000 pieces, to leave out the zeros between them.
// Each piece says where it goes, which costs more than zeros once all is compressed.
// And each function has tables of its lines, arguments and inlined calls, which only a stack trace reads (traces.mjs).

import { createHash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { number, Reader } from "./numbers.mjs";
import { straightened } from "./jumps.mjs";
import { folded } from "./offsets.mjs";
import { dropTraces } from "./traces.mjs";

const codeSection = 10;
const dataSection = 11;
const maxZeros = 1024; // between two pieces that become one

/** A piece of memory with its content. @typedef {{at: number, bytes: Uint8Array}} Piece */

/**
 * The slim form of the program in a file. It takes a second for 15 MB, so it is kept in FILE.slim,
 * behind a digest of the program and of the scripts that have made it.
 * @param {string} file
 */
export function slimOf(file) {
  const program = readFileSync(file);
  const scripts = ["slim", "traces", "jumps", "offsets", "edits", "instructions", "numbers"].map((name) => readFileSync(new URL(`${name}.mjs`, import.meta.url)));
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

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [program, to] = process.argv.slice(2);
  writeFileSync(to, slimOf(program));
}
