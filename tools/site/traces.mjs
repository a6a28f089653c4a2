// Fills the tables of a Go program that only stack traces read with zeros, which cost nothing once compressed.
// They are as runtime/symtab.go has them (pcHeader, moduledata), runtime/runtime2.go (_func),
// runtime/symtabinl.go (inlinedCall) and internal/abi/symtab.go. With another magic number a program keeps
// all tables, and with another moduledata its funcdata and names: the build goes on, and slim.test.js fails.

import { Reader } from "./numbers.mjs";

const magic = Buffer.from([0xf1, 0xff, 0xff, 0xff, 0, 0, 1, 8]); // since Go 1.20, for WebAssembly

// Where the fields are, in bytes.
const pcHeader = { functions: 8, names: 32, files: 40, pcdata: 56, index: 64 };
const moduledata = { indexSize: 112, funcdata: 320 };
const func = { name: 4, stackPointer: 16, files: 20, lines: 24, npcdata: 28, firstLine: 36, funcID: 40, nfuncdata: 43, pcdata: 44 };
const inlinedCall = { name: 4, size: 16 };

const inlTree = 3;
const unusedPcdata = [0, 2, 3]; // UnsafePoint (for signals, which WebAssembly has not), InlTreeIndex, ArgLiveIndex
const unusedFuncdata = [inlTree, 5, 6]; // and ArgInfo, ArgLiveInfo
const maxAlignment = 32;

/** The addresses of a function's record, and of its entries that point into the two kinds of tables. @typedef {{at: number, pcdata: number[], funcdata: number[]}} Func */

/** @param {Buffer} memory as the program begins with it */
export function dropTraces(memory) {
  const header = find(memory, magic);
  if (header < 0) return;
  const [names, files, pcdata, index] = [pcHeader.names, pcHeader.files, pcHeader.pcdata, pcHeader.index].map((field) => header + word(memory, header + field));
  const funcs = Array.from({ length: word(memory, header + pcHeader.functions) }, (_, i) => readFunc(memory, index + memory.readUInt32LE(index + 8 * i + 4)));

  // Each funcdata ends where the next begins. The last one's end is not known, so it stays.
  const starts = [...usedFuncdata(memory, funcs)].sort((a, b) => a - b);
  const ends = new Map(starts.map((start, i) => [start, starts[i + 1] ?? start]));

  // Functions share what is equal, so a table goes only when none points to it any more.
  for (const f of funcs) unlink(memory, f);
  memory.fill(0, files, pcdata);
  const usedPcdata = funcs.flatMap((f) => [f.at + func.stackPointer, ...f.pcdata]).map((entry) => memory.readUInt32LE(entry));
  keepOnly(memory.subarray(pcdata, index), usedPcdata.filter((start) => start !== 0), endOfPcdata);

  const funcdata = findFuncdata(memory, header, names, index);
  if (funcdata < 0) return;
  const endOf = (/** @type {number} */ start) => ends.get(start) ?? start;
  keepOnly(memory.subarray(funcdata, funcdata + (starts.at(-1) ?? 0)), usedFuncdata(memory, funcs), endOf);

  const usedNames = funcs.map((f) => memory.readUInt32LE(f.at + func.name));
  for (const f of funcs.filter((f) => f.funcdata.length > inlTree)) {
    const tree = memory.readInt32LE(f.funcdata[inlTree]);
    for (let call = tree; call + inlinedCall.size <= endOf(tree); call += inlinedCall.size) {
      usedNames.push(memory.readUInt32LE(funcdata + call + inlinedCall.name));
    }
  }
  keepOnly(memory.subarray(names, files), usedNames, (start, table) => table.indexOf(0, start));
}

/** @param {Buffer} memory @param {number} at */
const word = (memory, at) => Number(memory.readBigUInt64LE(at));

/** The first word that begins with these bytes, or -1. @param {Buffer} memory @param {Buffer} bytes */
function find(memory, bytes) {
  let at = memory.indexOf(bytes);
  while (at % 8 !== 0 && at >= 0) at = memory.indexOf(bytes, at + 1);
  return at;
}

/**
 * Where the funcdata begin; -1 unless moduledata has them right behind the index, as Go 1.26 does.
 * @param {Buffer} memory @param {number} header @param {number} names @param {number} index
 */
function findFuncdata(memory, header, names, index) {
  const module = find(memory, Buffer.from(BigUint64Array.of(BigInt(header), BigInt(names)).buffer));
  if (module < 0) return -1;
  const funcdata = word(memory, module + moduledata.funcdata);
  const gap = funcdata - index - word(memory, module + moduledata.indexSize);
  return gap >= 0 && gap < maxAlignment ? funcdata : -1;
}

/** @param {Buffer} memory @param {number} at @returns {Func} */
function readFunc(memory, at) {
  const pcdata = Array.from({ length: memory.readUInt32LE(at + func.npcdata) }, (_, n) => at + func.pcdata + 4 * n);
  const funcdata = Array.from({ length: memory[at + func.nfuncdata] }, (_, n) => at + func.pcdata + 4 * (pcdata.length + n));
  return { at, pcdata, funcdata };
}

/** Has a function's record say that it has no tables for traces. @param {Buffer} memory @param {Func} f */
function unlink(memory, f) {
  for (const field of [func.files, func.lines, func.firstLine]) memory.writeUInt32LE(0, f.at + field);
  // Wrappers and the runtime's special functions stay whole: recover counts the calls inlined in them.
  if (memory[f.at + func.funcID] !== 0) return;
  f.pcdata.forEach((entry, n) => unusedPcdata.includes(n) && memory.writeUInt32LE(0, entry));
  f.funcdata.forEach((entry, n) => unusedFuncdata.includes(n) && memory.writeInt32LE(-1, entry));
}

/** @param {Buffer} memory @param {Func[]} funcs */
function usedFuncdata(memory, funcs) {
  return new Set(funcs.flatMap((f) => f.funcdata).map((entry) => memory.readInt32LE(entry)).filter((start) => start >= 0));
}

/** Pcdata are pairs of numbers, and a 0. @param {number} start @param {Buffer} table */
function endOfPcdata(start, table) {
  const input = new Reader(table, start);
  do {
    input.number();
    input.number();
  } while (table[input.at] !== 0);
  return input.at;
}

/**
 * Fills a table with zeros, but for the parts that begin at starts.
 * @param {Buffer} table @param {Iterable<number>} starts @param {(start: number, table: Buffer) => number} endOf
 */
function keepOnly(table, starts, endOf) {
  const whole = Buffer.from(table);
  table.fill(0);
  for (const start of new Set(starts)) whole.copy(table, start, start, endOf(start, whole));
}
