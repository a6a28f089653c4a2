// Serves the site on this machine: ./build.sh serve and the browser tests call it.
//
//   node serve.mjs -dir DIR [-port 8080]
//
// It listens on the loopback interface alone, prints one line with its address once
// it is ready, and ends at Ctrl-C. What it promises:
//
//   - a file that has a brotli or gzip sibling (style.css.br, style.css.gz) is sent
//     compressed to a browser that accepts that, so a first visit here downloads
//     what it would from a real host; the npm package has the brotli file alone;
//   - every answer carries an ETag: a browser that asks again downloads only what
//     changed since the last build;
//   - the site's file _headers holds here as on a real host, so what its policy
//     forbids is seen here first; without that file browsers ask each time;
//   - a folder is its index.html or nothing: there are no listings;
//   - what does not exist gets a page that says so.
//
// Another host needs nothing of this program: the site is plain files. It is not in
// Go, because a first build would compile Go's HTTP server for as long as all labs.
import { createHash } from "node:crypto";
import { existsSync, realpathSync } from "node:fs";
import { readFile, realpath } from "node:fs/promises";
import { createServer } from "node:http";
import path from "node:path";
import { parseArgs, promisify } from "node:util";
import { brotliDecompress } from "node:zlib";
import { readHeaders } from "./headers.mjs";

/**
 * Those of every kind of file that the site holds. A browser compiles wasm while it
 * downloads only under the right one.
 * @type {Record<string, string>}
 */
const contentTypes = {
  ".cbor": "application/cbor",
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".ico": "image/x-icon",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".md": "text/markdown; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webp": "image/webp",
  ".webmanifest": "application/manifest+json",
};

/** The compressed siblings, the smallest first, and the plain file. */
const forms = [
  { encoding: "br", suffix: ".br" },
  { encoding: "gzip", suffix: ".gz" },
  { encoding: "", suffix: "" },
];

const { dir, port } = flags();
const root = realpathSync(dir) + path.sep;

const server = createServer(async (request, response) => {
  const { status, headers, body } = await answer(request);
  // Node leaves the body out where there must be none: after HEAD, and for 304.
  response.writeHead(status, { "Cache-Control": "no-cache", "Content-Length": Buffer.byteLength(body), ...headers }).end(body);
});
// Node's fetch drops what it has yet to read when an idle connection is closed, as on a busy machine.
server.keepAliveTimeout = 0;
server.on("error", (/** @type {NodeJS.ErrnoException} */ error) => {
  if (error.code !== "EADDRINUSE") fail(`cannot listen on port ${port}: ${error.message}; choose another with -port N`);
  fail(`port ${port} is taken by another program; choose another with -port N (0 picks a free one)`);
});
server.listen(port, "127.0.0.1", () => {
  console.log(`http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`);
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit());

function flags() {
  const args = process.argv.slice(2).map((arg) => arg.replace(/^-(?=[a-z])/, "--")); // one dash is as good as two
  const options = /** @type {const} */ ({ dir: { type: "string", default: "build/site" }, port: { type: "string", default: "8080" } });
  try {
    const { dir, port } = parseArgs({ args, options }).values;
    if (!/^\d{1,5}$/.test(port) || Number(port) > 65535) fail(`-port takes a number from 0 to 65535, got "${port}"`);
    if (!existsSync(`${dir}/index.html`) && !existsSync(`${dir}/index.html.br`)) fail(`no site in "${dir}"; build one with ./build.sh site DIR`);
    return { dir, port: Number(port) };
  } catch (error) {
    return fail(`it takes only -dir and -port: ${/** @type {Error} */ (error).message}`);
  }
}

/** @param {string} why @returns {never} */
function fail(why) {
  console.error(`serve: ${why}`);
  process.exit(1);
}

/**
 * @param {import("node:http").IncomingMessage} request
 * @returns {Promise<{ status: number, headers: Record<string, string>, body: Buffer | string }>}
 */
async function answer({ method, url = "", headers }) {
  if (method !== "GET" && method !== "HEAD") {
    return { status: 405, headers: { Allow: "GET, HEAD", "Content-Type": "text/plain" }, body: "This site is only read: use GET.\n" };
  }
  const [asked] = url.split("?");
  try {
    const name = path.posix.normalize(decodeURIComponent(asked).replace(/\/$/, "/index.html"));
    const type = contentTypes[path.extname(name)];
    if (!type) return notFound(asked);
    const { body, encoding } = await read(name, String(headers["accept-encoding"] ?? ""));
    const tag = `"${createHash("sha256").update(body).digest("hex").slice(0, 24)}"`;
    return {
      status: headers["if-none-match"] === tag ? 304 : 200,
      headers: {
        "Content-Type": type,
        Vary: "Accept-Encoding",
        ETag: tag,
        ...(encoding && { "Content-Encoding": encoding }),
        // Read each time: the site may be built anew meanwhile.
        ...readHeaders(await readFile(`${root}_headers`, "utf8").catch(() => ""), asked),
      },
      body,
    };
  } catch {
    return notFound(asked);
  }
}

/**
 * The file's bytes in the best form that the browser accepts.
 * @param {string} name @param {string} accept
 */
async function read(name, accept) {
  for (const { encoding, suffix } of forms) {
    if (encoding && !accepts(accept, encoding)) continue;
    const body = await inside(name + suffix);
    if (body) return { encoding, body };
  }
  const packed = await inside(`${name}.br`);
  if (!packed) throw new Error("there is no such file");
  return { encoding: "", body: await promisify(brotliDecompress)(packed) };
}

/** A file of the site, null if there is none. @param {string} name */
async function inside(name) {
  const file = await realpath(path.join(root, name)).catch(() => "");
  return file.startsWith(root) ? readFile(file) : null; // a symbolic link may lead out of the folder
}

/**
 * Whether an Accept-Encoding header names the encoding and does not refuse it with q=0.
 * @param {string} header @param {string} encoding
 */
function accepts(header, encoding) {
  return header.split(",").some((item) => {
    const [name, weight = "q=1"] = item.split(";").map((part) => part.trim());
    return name === encoding && Number(weight.slice(2)) > 0;
  });
}

/** @param {string} asked */
function notFound(asked) {
  const name = asked.replace(/[&<>]/g, (c) => `&#${c.charCodeAt(0)};`);
  const body = `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Not here</title>
<style>:root{color-scheme:light dark}body{font:16px/1.5 system-ui,sans-serif;max-width:36em;margin:4em auto;padding:0 1em}</style>
<h1>There is no such page</h1>
<p>This site has no file <code>${name}</code>.</p>
<p lang="zh">本站没有这个页面。</p>
<p><a href="/">Go to the playground · 去看实验</a></p>
</html>
`;
  return { status: 404, headers: { "Content-Type": "text/html; charset=utf-8" }, body };
}
