// How WebAssembly's files write numbers.

export class Reader {
  /** @param {Buffer} bytes @param {number} at */
  constructor(bytes, at) {
    this.bytes = bytes;
    this.at = at;
  }

  byte() {
    return this.bytes[this.at++];
  }

  /** Whether these bytes stand there. @param {number} at @param {number[]} bytes */
  has(at, bytes) {
    return bytes.every((byte, i) => this.bytes[at + i] === byte);
  }

  /** A number in LEB128, without a sign. */
  number() {
    let value = 0;
    for (let unit = 1; ; unit *= 128) {
      const byte = this.byte();
      value += (byte & 127) * unit;
      if (byte < 128) return value;
    }
  }
}

/** @param {number} value */
export function number(value) {
  const bytes = [];
  for (; value >= 128; value = Math.floor(value / 128)) bytes.push((value % 128) | 128);
  return [...bytes, value];
}
