// The site in the package. Of each larger file only the brotli form is there;
// serve.mjs sends those, and copySite makes the others.
import { copyFile, mkdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import zlib from "node:zlib";
import { filesIn, removeCompressed, removeVersions, versionIn } from "../tools/site/folder.mjs";

export const site = fileURLToPath(new URL("../build/package/site", import.meta.url));

/**
 * Writes the whole site into a folder, as ./build.sh site does.
 * @param {string} dir
 */
export async function copySite(dir) {
  const before = await versionIn(dir);
  const names = await filesIn(site);
  // The pages last: what they name is there then.
  const isPage = (/** @type {string} */ name) => name.endsWith(".html.br");
  for (const pages of [false, true]) {
    await Promise.all(names.filter((name) => isPage(name) === pages).map((name) => put(name, dir)));
  }
  await removeVersions(dir, [await versionIn(dir), before]);
}

/** @param {string} name @param {string} dir */
async function put(name, dir) {
  const from = path.join(site, name);
  const to = path.join(dir, name);
  await mkdir(path.dirname(to), { recursive: true });
  if (name.endsWith(".br")) {
    const plain = await promisify(zlib.brotliDecompress)(await readFile(from));
    const file = to.slice(0, -".br".length);
    await writeFile(file + ".gz", await promisify(zlib.gzip)(plain));
    await writeFile(file, plain);
  } else await removeCompressed(to);
  await copyFile(from, to);
}
