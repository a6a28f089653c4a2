// The site's file _headers: with which headers its files are sent. Cloudflare and
// Netlify read it, and so does serve.mjs. An address on a line of its own, in which *
// stands for anything, is followed by its headers, one a line and indented.
//
// Where two rules fit an address, hosts send both values of a header that is in both:
// so no two rules here give the same one to the same address.
import { createHash } from "node:crypto";

/** Hosts compress only types that they know, and CBOR's and Markdown's are not among them. */
const compressed = "Content-Type: text/plain; charset=utf-8";
const askEachTime = "Cache-Control: no-cache";

/**
 * Pages that want SharedArrayBuffer, of games or notebooks for example, are isolated: they
 * take frames and scripts only from sites that say so.
 */
const forIsolated = ["Cross-Origin-Resource-Policy: cross-origin", "Cross-Origin-Embedder-Policy: require-corp"];

/**
 * Writes the file.
 * @param {Map<string, Uint8Array>} files all of the site, by their path in it
 * @param {string[]} versions the folders that are called by their content. Each has a rule of its own:
 *   with /v-*, the 404 for a missing version would be cached for a year.
 * @param {Set<string>} forOthers the files that other people's pages load
 */
export function writeHeaders(files, versions, forOthers) {
  const rules = new Map([["/*", ["X-Content-Type-Options: nosniff", ...forIsolated]]]);
  for (const version of versions) {
    rules.set(`/${version}/*`, ["Cache-Control: public, max-age=31536000, immutable"]);
    rules.set(`/${version}/*.cbor`, [compressed]);
  }
  for (const [name, bytes] of files) {
    const [top, ...below] = name.split("/");
    if (versions.includes(top)) continue;
    const headers = [askEachTime];
    if (name.endsWith(".md")) headers.push(compressed);
    if (forOthers.has(name)) headers.push("Access-Control-Allow-Origin: *");
    if (name.endsWith(".html")) headers.push(policy(String(Buffer.from(bytes)), name));
    rules.set(below.length > 0 ? `/${top}/*` : `/${name}`, headers);
    // Hosts show pages under shorter addresses too.
    if (name.endsWith(".html")) rules.set(`/${name.replace(/(^index)?\.html$/, "")}`, headers);
  }
  return [...rules].map(([address, headers]) => [address, ...headers].join("\n  ") + "\n").join("");
}

/**
 * What a page may load and run: what is the site's own, and what stands in the page.
 *
 * Any page may hold a lab, so there is no frame-ancestors: its * leaves out pages from a
 * disk, and those of apps, which have schemes of their own (vscode-webview:, capacitor:).
 * @param {string} page @param {string} name
 */
function policy(page, name) {
  const inline = (/** @type {string} */ tag) =>
    [...page.matchAll(new RegExp(`<${tag}>([^]*?)</${tag}>`, "g"))]
      .map(([, text]) => ` 'sha256-${createHash("sha256").update(text).digest("base64")}'`)
      .join("");
  const allowed = [
    "default-src 'self'",
    `script-src 'self' 'wasm-unsafe-eval'${inline("script")}`,
    `style-src 'self'${inline("style")}`,
    "img-src 'self' data:",
    "base-uri 'none'",
    // A course that opens launch.html names the record store in its address (cmi5): any host may be one.
    // So may any have the lesson that index.html's address names.
    ...(["launch.html", "index.html"].includes(name) ? ["connect-src *"] : []),
  ];
  return `Content-Security-Policy: ${allowed.join("; ")}`;
}

/**
 * Reads the headers of an address out of the file's text.
 * @param {string} text @param {string} address
 */
export function readHeaders(text, address) {
  /** @type {Record<string, string>} */
  const headers = {};
  let fits = false;
  for (const line of text.split("\n")) {
    const [, name, value] = /^\s+([^:]+): (.*)$/.exec(line) ?? [];
    if (!name) {
      const [start, end] = line.split("*");
      fits = end === undefined ? address === line : address.startsWith(start) && address.endsWith(end);
    } else if (fits) headers[name] = value;
  }
  return headers;
}
