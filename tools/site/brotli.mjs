// Compresses the files of the site and of the npm package.
import { promisify } from "node:util";
import zlib from "node:zlib";

/** @param {Uint8Array} bytes @param {number} quality from 0 to 11 */
export function brotli(bytes, quality) {
  const params = {
    [zlib.constants.BROTLI_PARAM_QUALITY]: quality,
    [zlib.constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
    [zlib.constants.BROTLI_PARAM_LGWIN]: zlib.constants.BROTLI_MAX_WINDOW_BITS,
  };
  return promisify(zlib.brotliCompress)(bytes, { params });
}
