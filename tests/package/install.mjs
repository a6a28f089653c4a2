// What can be installed outside a checkout does its main jobs there. Two projects in
// empty folders have the npm package: one from a git URL, which builds it, and one from
// the file that npm pack makes of that. Beside them lies the program for machines that
// have nothing else. ./build.sh test runs this.
import assert from "node:assert/strict";
import { execFile, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import zlib from "node:zlib";

const checkout = fileURLToPath(new URL("../..", import.meta.url));
const folder = mkdtempSync(path.join(tmpdir(), "grapevine-install-"));
after(() => rmSync(folder, { recursive: true }));
const [source, fromGit, fromFile] = ["source", "from git", "from file"].map((name) => path.join(folder, name));
const binary = path.join(folder, "grapevine");

/** Runs a program that must succeed, and returns what it prints. @param {string} dir @param {string} program @param {string[]} args */
const must = (dir, program, ...args) => execFileSync(program, args, { cwd: dir, encoding: "utf8", maxBuffer: 1 << 30, stdio: ["ignore", "pipe", "inherit"] });

/** The package's program, as npm has put it there. @param {string[]} args */
const grapevine = (...args) => spawnSync(path.join("node_modules", ".bin", "grapevine"), args, { cwd: fromFile, encoding: "utf8", maxBuffer: 1 << 30 });

/** The first line of a program that goes on. @param {import("node:child_process").ChildProcess} child */
async function firstLine(child) {
  const [line] = await Promise.race([once(/** @type {import("node:stream").Readable} */ (child.stdout), "data"), once(child, "exit")]);
  assert.ok(Buffer.isBuffer(line), `${child.spawnargs.join(" ")} ended with status ${line}`);
  return String(line).trim();
}

before(async () => {
  const built = promisify(execFile)("bash", ["build.sh", "binary", binary], { cwd: checkout });
  // The files as they are, so that a change can be tried before it is committed.
  for (const name of must(checkout, "git", "ls-files", "-co", "--exclude-standard", "-z").split("\0")) {
    if (!name || !existsSync(path.join(checkout, name))) continue;
    mkdirSync(path.dirname(path.join(source, name)), { recursive: true });
    copyFileSync(path.join(checkout, name), path.join(source, name));
  }
  must(source, "git", "init", "-q");
  must(source, "git", "add", "-A");
  must(source, "git", "-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-qm", "As it is");
  for (const dir of [fromGit, fromFile]) {
    mkdirSync(dir);
    writeFileSync(path.join(dir, "package.json"), '{ "private": true, "type": "module" }');
  }
  const install = ["install", "--prefer-offline", "--no-fund", "--no-audit", "--loglevel=error"];
  await promisify(execFile)("npm", [...install, `git+file://${source}`], { cwd: fromGit });
  // Nothing is built again for it.
  const [{ filename }] = JSON.parse(must(folder, "npm", "pack", "--json", "--ignore-scripts", path.join(fromGit, "node_modules", "grapevine")));
  must(fromFile, "npm", ...install, path.join(folder, filename));
  await built;
});

test("the package is small, and the same from both", () => {
  const [git, file] = [fromGit, fromFile].map((dir) => {
    const packed = path.join(dir, "node_modules", "grapevine");
    const names = readdirSync(packed, { recursive: true, encoding: "utf8" }).filter((name) => statSync(path.join(packed, name)).isFile());
    return Object.fromEntries(names.sort().map((name) => [name, statSync(path.join(packed, name)).size]));
  });
  assert.deepEqual(git, file);
  const bytes = Object.values(file).reduce((sum, size) => sum + size);
  // For npm it is packed harder: docs/figures.md has the goal for that.
  assert.ok(bytes < 36e6, `${bytes} bytes are unpacked`);
});

test("a lab runs as it does natively, and its lines get through a pipe", async () => {
  // More than a pipe holds, which nobody reads at first.
  const line = ["run", "gossip/rumor", "n=20", "k=1", "-json", "-seeds", "1..300"];
  const child = spawn("npx", ["--no-install", "grapevine", ...line], { cwd: fromFile });
  const exit = once(child, "exit");
  await setTimeout(1000);
  const [lines, problems] = await Promise.all([child.stdout, child.stderr].map(text));
  const natively = spawnSync(binary, line, { encoding: "utf8" });
  assert.equal(lines, natively.stdout);
  // In some of these runs a check fails.
  assert.deepEqual([problems.split("\n").length, ...(await exit)], [natively.stderr.split("\n").length, 1, null]);
});

test("exit statuses and problems come through", () => {
  for (const [args, want, words] of /** @type {const} */ ([
    [["run", "gossip/rumour"], 2, /did you mean gossip\/rumor\?/],
    [["bridge", "queue/kafka"], 2, /only the native engine can listen/],
    [["judge", "own/echo"], 2, /only the native engine can listen, or start programs/],
    [["site"], 2, /takes the folder/],
    [["play"], 2, /no command "play"/],
  ])) {
    const { status, stderr } = grapevine(...args);
    assert.equal(status, want, stderr);
    assert.match(stderr, words);
  }
});

test("a program gets a run as an object, and its editor knows what is in it", () => {
  writeFileSync(path.join(fromFile, "program.mts"), `
    import { run, sweep, type Run } from "grapevine";
    import "grapevine/element"; // there are no elements here, and that is no fault
    const seven: Run = await run("gossip/rumor", { n: 20, k: 1 }, { seed: 7, script: "1s crash gossiper/3" });
    const both = await sweep("gossip/rumor", { n: 20 }, { seeds: "1..2" });
    const wrong: Error = await run("gossip/rumor", { kk: 1 }).then(() => new Error("nothing"), (error) => error);
    export const listen = () => document.querySelector("grapevine-lab")?.addEventListener("progress", ({ detail }) => detail.time.toFixed());
    console.log(JSON.stringify([seven.seed, seven.params.k, seven.script, seven.checks.length > 0, both.map((r) => r.seed), wrong.message]));
  `);
  writeFileSync(path.join(fromFile, "course.tsx"), `
    import "grapevine/element";
    export const course = () => <grapevine-lab lab="gossip/rumor" seed={7} theme="dark" autoplay />;
    const lab = document.createElement("grapevine-lab");
    lab.seed = 8;
    lab.addEventListener("key", ({ detail }) => detail.key);
    lab.addEventListener("error", ({ detail }) => detail.about);
  `);
  must(fromFile, "node", path.join(checkout, "node_modules/typescript/bin/tsc"), "--strict", "--target", "es2022", "--module", "nodenext", "--jsx", "preserve", "program.mts", "course.tsx");
  const [seed, k, script, checked, seeds, wrong] = JSON.parse(must(fromFile, "node", "program.mjs"));
  assert.deepEqual([seed, k, script, checked, seeds], [7, "1", ["1s crash gossiper/3"], true, [1, 2]]);
  assert.match(wrong, /^gossip\/rumor: kk=1: this lab has no parameter "kk"/);
});

test("a program hears that a link stops before its verdict", () => {
  const warnings = (/** @type {object} */ options) => spawnSync("node", ["--input-type=module", "-e", `
    import { run } from "grapevine";
    await run("own/broadcast?t=1s", {}, ${JSON.stringify(options)});
  `], { cwd: fromFile, encoding: "utf8" }).stderr;
  assert.match(warnings({}), /GrapevineWarning: the link stops at 1s/);
  assert.equal(warnings({ until: "99h", script: "1s cut n/0-1 n/2-4" }), ""); // a check fails there, and that is a result
});

test("a student's code is judged by the teacher's settings and faults, whatever a mail has done to its link", () => {
  const code = zlib.deflateRawSync("on('echo', (body) => ({ type: 'echo_ok', echo: body.echo }))").toString("base64url");
  const link = `https://host/#own/echo?nodes=2&do=0s+send+n+program+${code};2s+crash+n/0`;
  const links = [link, link.replace(/.{44}/g, "$&\r\n"), `https://mail.example/?url=${encodeURIComponent(link)}&data=05`];
  const { stdout, stderr } = spawnSync("node", ["--input-type=module", "-e", `
    import { run } from "grapevine";
    const runs = await Promise.all(${JSON.stringify(links)}.map((link) => run(link, { nodes: 3 }, { script: "1s cut n/0 n/1; 2s heal" })));
    console.log(JSON.stringify(runs.map(({ params, script }) => [params.nodes, script])));
  `], { cwd: fromFile, encoding: "utf8" });
  assert.equal(stderr, "");
  assert.deepEqual(JSON.parse(stdout), links.map(() => ["3", [`0s send n program ${code}`, "1s cut n/0 n/1", "2s heal"]]));
});

test("the site is complete in a folder", () => {
  const site = path.join(fromFile, "out");
  const stale = ["serve.json.br", "serve.json.gz"]; // of an earlier site, in which that file was larger
  mkdirSync(site);
  for (const name of stale) writeFileSync(path.join(site, name), "");
  assert.deepEqual(grapevine("site", "out").stderr, "");
  const names = readdirSync(site, { recursive: true, encoding: "utf8" });
  assert.deepEqual(names.filter((name) => stale.includes(name)), []);
  const programs = names.filter((name) => name.endsWith(".wasm"));
  assert.ok(names.includes("_headers") && programs.length > 8, names.join(" "));
  assert.equal(JSON.parse(readFileSync(path.join(site, "serve.json"), "utf8")).cleanUrls, false); // or `npx serve` drops what an embed asks for
  for (const name of [programs[0], "index.html"]) {
    const read = (/** @type {string} */ suffix) => readFileSync(path.join(site, name + suffix));
    assert.ok(read("").equals(zlib.gunzipSync(read(".gz"))) && read("").equals(zlib.brotliDecompressSync(read(".br"))), name);
  }
});

test("the site is served from the package, and from the binary", async () => {
  for (const program of [path.join(fromFile, "node_modules", ".bin", "grapevine"), binary]) {
    const server = spawn(program, ["serve", "-port", "0"], { cwd: folder });
    after(() => server.kill());
    const address = await firstLine(server);
    const page = await fetch(address);
    const [, version] = /data-files="(.*?)"/.exec(await page.text()) ?? [];
    assert.match(page.headers.get("content-security-policy") ?? "", /default-src 'self'/);
    const file = new URL(`${version}page-gossip.wasm`, address);
    const [small, plain] = await Promise.all(["gzip, br", "identity"].map((accepted) => fetch(file, { headers: { "Accept-Encoding": accepted } })));
    assert.ok(Number(small.headers.get("content-length")) < 2e6 && small.headers.get("content-encoding"), `${program} sends ${JSON.stringify([...small.headers])}`);
    assert.ok(Buffer.from(await small.arrayBuffer()).equals(Buffer.from(await plain.arrayBuffer())));
    server.kill("SIGINT");
    assert.deepEqual(await once(server, "exit"), [0, null]);
  }
});

test("the binary lets programs talk to a lab", async () => {
  const bridge = spawn(binary, ["bridge", "queue/activemq", "-json"], { cwd: folder });
  after(() => bridge.kill());
  assert.match(JSON.parse(await firstLine(bridge)).nodes[0].addr, /^127\.0\.0\.1:\d+$/);
});
