// Puts together what the npm package has besides the files in npm/: ./build.sh package
// calls it, see there.
//
//   node package.mjs --site DIR --engine FILE --go-js FILE --quality N --dir DIR
//
// The package holds each file in one form, so that it stays small: brotli where the
// site has that, else as it is.
import { copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { parseArgs, promisify } from "node:util";
import zlib from "node:zlib";
import { brotli } from "./brotli.mjs";
import { filesIn } from "./folder.mjs";
import { slimOf } from "./slim.mjs";

const option = /** @type {const} */ ({ type: "string", default: "" });
const { values: flags } = parseArgs({ options: { site: option, engine: option, "go-js": option, quality: option, dir: option } });
const { site, dir } = flags;

const names = await filesIn(site);
const packed = new Set(names.filter((name) => name.endsWith(".br")).map((name) => name.slice(0, -".br".length)));
await rm(path.join(dir, "site"), { recursive: true, force: true });
for (const name of names) {
  if (packed.has(name.replace(/\.gz$/, ""))) continue;
  await mkdir(path.dirname(path.join(dir, "site", name)), { recursive: true });
  await copyFile(path.join(site, name), path.join(dir, "site", name));
}
// Bundlers read it from the package, browsers from the site.
await copyFile(path.join(site, "grapevine-lab.js"), path.join(dir, "element.js"));
await copyFile(flags["go-js"], path.join(dir, "wasm_exec.js"));
await pack(slimOf(flags.engine), path.join(dir, "engine.wasm.br"));

/** Brotli is the slow part: what did not change is left alone. @param {Buffer} bytes @param {string} file */
async function pack(bytes, file) {
  const old = await readFile(file).catch(() => null);
  if (old && bytes.equals(await promisify(zlib.brotliDecompress)(old).catch(() => Buffer.alloc(0)))) return;
  await writeFile(file, await brotli(bytes, Number(flags.quality)));
}
