// Writes a zip that holds its files as they are: most of a package is packed already.

/** @param {[string, Uint8Array][]} files by their paths */
export function zip(files) {
  const /** @type {Uint8Array<ArrayBuffer>[]} */ parts = [];
  const /** @type {Uint8Array<ArrayBuffer>[]} */ list = [];
  let at = 0;
  for (const [name, bytes] of files) {
    const path = new TextEncoder().encode(name);
    // Version 2.0, names in UTF-8, stored, of the first day that a zip can name.
    const about = [20, 0x800, 0, 0, 0x21, [crc(bytes)], [bytes.length], [bytes.length], path.length, 0];
    const head = numbers([0x04034b50], ...about);
    list.push(numbers([0x02014b50], 20, ...about, 0, 0, 0, [0], [at]), path);
    parts.push(head, path, /** @type {Uint8Array<ArrayBuffer>} */ (bytes));
    at += head.length + path.length + bytes.length;
  }
  const size = list.reduce((sum, part) => sum + part.length, 0);
  return new Blob([...parts, ...list, numbers([0x06054b50], 0, 0, files.length, files.length, [size], [at], 0)], { type: "application/zip" });
}

/** Numbers of two bytes, and in brackets of four, the lowest byte first. @param {(number | number[])[]} all */
const numbers = (...all) =>
  new Uint8Array(all.flatMap((n) => (typeof n === "number" ? [n, n >> 8] : [n[0], n[0] >> 8, n[0] >> 16, n[0] >> 24])));

/** The checksum of a zip. @param {Uint8Array} bytes */
function crc(bytes) {
  let sum = -1;
  for (const byte of bytes) sum = table[(sum ^ byte) & 255] ^ (sum >>> 8);
  return ~sum;
}

const table = Int32Array.from({ length: 256 }, (_, n) => {
  for (let i = 0; i < 8; i++) n = n & 1 ? (n >>> 1) ^ 0xedb88320 : n >>> 1;
  return n;
});
