import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { brotliCompressSync } from "node:zlib";
import { writeHeaders } from "./headers.mjs";

const folder = mkdtempSync(path.join(tmpdir(), "serve-"));
after(() => rmSync(folder, { recursive: true }));
const dir = path.join(folder, "site");
mkdirSync(path.join(dir, "draw"), { recursive: true });
const files = {
  "site/index.html": "<p>home",
  "site/page-gossip.wasm": "plain",
  "site/page-gossip.wasm.br": "brotli",
  "site/page-gossip.wasm.gz": "gzip",
  "site/boot.js": "js",
  "site/draw/stage.js": "stage",
  "site/embed.unknown": "no type",
  "outside.txt": "secret",
};
for (const [name, body] of Object.entries(files)) writeFileSync(path.join(folder, name), body);
writeFileSync(path.join(dir, "only.js.br"), brotliCompressSync("packed")); // as in the npm package
symlinkSync("../outside.txt", path.join(dir, "inside.txt"));

/** @param {string[]} args */
function start(...args) {
  const server = spawn(process.execPath, [fileURLToPath(new URL("serve.mjs", import.meta.url)), ...args]);
  after(() => server.kill());
  return server;
}

const server = start("-dir", dir, "-port", "0");
const [line] = await once(server.stdout, "data");
const { port } = new URL(String(line));

/** fetch would tidy the path. @param {string} path */
async function ask(path, headers = {}, method = "GET") {
  const [response] = await once(http.request({ port, path, headers, method, agent: false }).end(), "response");
  let body = "";
  for await (const chunk of response) body += chunk;
  return { status: response.statusCode, headers: response.headers, body };
}

test("files come in the best form that the browser accepts", async () => {
  const html = "text/html; charset=utf-8";
  const js = "text/javascript; charset=utf-8";
  const wasm = "application/wasm";
  for (const [path, accept, status, part, type, encoding] of /** @type {const} */ ([
    ["/", "", 200, "<p>home", html],
    ["/index.html?lang=zh", "gzip, br", 200, "<p>home", html],
    ["/page-gossip.wasm", "", 200, "plain", wasm],
    ["/page-gossip.wasm", "gzip, deflate, br, zstd", 200, "brotli", wasm, "br"],
    ["/page-gossip.wasm", "gzip, br;q=0", 200, "gzip", wasm, "gzip"],
    ["/page-gossip.wasm", "br; q=0.5", 200, "brotli", wasm, "br"],
    ["/boot.js", "br", 200, "js", js],
    ["/draw/stage.js", "", 200, "stage", js],
    ["/only.js", "gzip", 200, "packed", js],
    ["/only.js", "br", 200, "packed", js, "br"],
    ["/page-gossip.wasm.br", "", 404, "no file <code>/page-gossip.wasm.br<", html],
    ["/draw/", "", 404, "There is no such page", html],
    ["/draw", "", 404, "There is no such page", html],
    ["/embed.unknown", "", 404, "There is no such page", html],
    ["/%", "", 404, "There is no such page", html],
    ["/<script>.js", "", 404, "&#60;script&#62;", html],
    ["/../outside.txt", "", 404, "There is no such page", html],
    ["/..%2foutside.txt", "", 404, "There is no such page", html],
    ["/inside.txt", "", 404, "There is no such page", html],
  ])) {
    const got = await ask(path, { "accept-encoding": accept });
    const about = `GET ${path}, accepting "${accept}", gave ${JSON.stringify(got)}`;
    assert.ok(got.status === status && got.body.includes(part), about);
    assert.deepEqual([got.headers["content-type"], got.headers["content-encoding"]], [type, encoding], about);
  }
});

test("a file that did not change is not sent again", async () => {
  const { headers } = await ask("/boot.js");
  const again = await ask("/boot.js", { "if-none-match": headers.etag });
  assert.deepEqual([again.status, again.body], [304, ""]);
});

test("the site's file says with which headers a file comes", async () => {
  assert.equal((await ask("/")).headers["content-security-policy"], undefined, "without the file");
  const site = new Map(["index.html", "boot.js", "draw/stage.js"].map((name) => [name, Buffer.from("<script>run()</script>")]));
  writeFileSync(path.join(dir, "_headers"), writeHeaders(site, ["draw"], new Set(["boot.js"])));
  const hash = createHash("sha256").update("run()").digest("base64");
  for (const [path, header, value] of /** @type {const} */ ([
    ["/", "content-security-policy", `script-src 'self' 'wasm-unsafe-eval' 'sha256-${hash}';`],
    ["/index.html", "content-security-policy", "default-src 'self'"],
    ["/?lang=zh", "cache-control", "no-cache"],
    ["/draw/stage.js", "cache-control", "public, max-age=31536000, immutable"],
    ["/draw/none.js", "cache-control", "no-cache"],
    ["/boot.js", "access-control-allow-origin", "*"],
    ["/boot.js", "x-content-type-options", "nosniff"],
    ["/draw/stage.js", "cross-origin-embedder-policy", "require-corp"], // of workers, too
  ])) {
    const got = (await ask(path)).headers[header];
    assert.ok(String(got).includes(value), `${path} came with ${header}: ${got}`);
  }
  assert.equal((await ask("/draw/stage.js")).headers["access-control-allow-origin"], undefined);
  assert.equal((await ask("/_headers")).status, 404);
});

test("any page may hold a lab, also one of an app such as VS Code", () => {
  const site = new Map(["index.html", "embed.html", "launch.html"].map((name) => [name, Buffer.from("")]));
  assert.doesNotMatch(writeHeaders(site, [], new Set()), /frame-ancestors|x-frame-options/i);
});

test("the site is only read", async () => {
  const { status, headers } = await ask("/", {}, "POST");
  assert.deepEqual([status, headers.allow], [405, "GET, HEAD"]);
});

test("what cannot be served is told with what to do", async () => {
  for (const [args, word] of /** @type {const} */ ([
    [["-dir", dir, "-port", port], /-port N/],
    [["-dir", dir, "-port", "many"], /a number from 0/],
    [["-dir", path.join(dir, "draw")], /build\.sh site/],
    [["-open"], /only -dir and -port/],
  ])) {
    const failing = start(...args);
    const [[text], [status]] = await Promise.all([once(failing.stderr, "data"), once(failing, "exit")]);
    assert.match(String(text), word);
    assert.equal(status, 1);
  }
});

test("Ctrl-C is no failure", async () => {
  server.kill("SIGINT");
  assert.deepEqual(await once(server, "exit"), [0, null]);
});
