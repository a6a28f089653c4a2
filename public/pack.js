// The button in the Share panel that saves a package for a learning platform: the one
// that ./build.sh scorm makes of the same run when it is told nothing else. later.js
// fetches this file when the panel is opened.

import { language, say } from "./draw/theme.js";
import { make } from "./element.js";
import { programOf } from "./program.js";

const words = {
  save: { en: "Save the package", zh: "保存课件包" },
  packing: { en: "Packing …", zh: "正在打包…" },
  failed: { en: "The files for it could not be fetched. Check the connection, then try again.", zh: "未能下载所需的文件，请检查网络连接后重试。" },
};

/** What each lab needs of the version's folder; TestPackedHere holds this list to wasm/engine/scorm. */
const always = ["beside.js", "board.js", "boot.js", "editor.js", "launch.js", "pictures.js", "sequence.js", "style.css", "titles.cbor", "wasm_exec.js", "worker.js"];

const trouble = make("p", "");
trouble.setAttribute("role", "status");
const button = Object.assign(/** @type {HTMLButtonElement} */ (make("button", "")), { type: "button", onclick: save });
let /** @type {keyof typeof words} */ state = "save";

/** Puts the button beside the one that copies the command. */
function draw() {
  const copy = document.getElementById("share-marks")?.nextElementSibling;
  if (!copy) return;
  if (copy.parentElement?.lastElementChild !== trouble) copy.parentElement?.append(button, trouble);
  const label = say(words[state === "packing" ? state : "save"]);
  const wrong = state === "failed" ? say(words.failed) : "";
  if (button.textContent !== label) button.textContent = label; // each change calls draw again
  if (trouble.textContent !== wrong) trouble.textContent = wrong;
}

async function save() {
  if (state === "packing") return;
  state = "packing";
  draw();
  try {
    const [, shared = ""] = document.getElementById("share-link")?.textContent?.split("#") ?? [];
    const link = shared.replace(/\?seed=1&v=\d+$/, ""); // a lab as it begins has a recorded beginning
    const name = link.split("?")[0].replace("/", "-");
    const url = URL.createObjectURL(new Blob([zip(await collect(link, name))], { type: "application/zip" }));
    Object.assign(document.createElement("a"), { href: url, download: `${name}.zip` }).click();
    setTimeout(() => URL.revokeObjectURL(url), 60_000);
    state = "save";
  } catch (error) {
    console.warn(error);
    state = "failed";
  }
  draw();
}

/** @param {string} address */
async function get(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${response.status} ${address}`);
  return new Uint8Array(await response.arrayBuffer());
}

/** The files of the package, by their path in it. @param {string} link @param {string} lab its lesson's name @returns {Promise<[string, Uint8Array][]>} */
async function collect(link, lab) {
  const folder = document.documentElement.dataset.files ?? "";
  // It comes out of the browser's cache, in the form in which the page has got it.
  const program = `${folder}page-${programOf(link)}.wasm`;
  const isPacked = performance.getEntriesByType("resource").some(({ name }) => name.endsWith(`${program}.gz`));
  const names = ["index.html", `lessons/en/${lab}.md`, `lessons/zh/${lab}.md`, ...always.map((name) => folder + name), `${folder}recording-${lab}.cbor`];
  const files = await Promise.all(names.map(async (name) => /** @type {[string, Uint8Array]} */ ([name, await get(name)])));
  files.push([`${program}.gz`, await packed(await get(isPacked ? `${program}.gz` : program))]);
  const title = escape(document.getElementById("lab-title")?.textContent ?? "");
  const page = new TextDecoder().decode(await get("launch.html"));
  const filled = page
    .replace('<html lang="en"', `<html lang="${language()}"`)
    .replace('data-run=""', `data-run="${escape(link)}"`)
    .replace('data-platform=""', 'data-platform="1.2"')
    .replace("<title>Grapevine</title>", `<title>${title}</title>`);
  files.push(["launch.html", new TextEncoder().encode(filled)]);
  files.sort(([a], [b]) => (a < b ? -1 : 1));
  return [["imsmanifest.xml", new TextEncoder().encode(contents(lab, title, files.map(([name]) => name)))], ...files];
}

/** By gzip, unless it is. @param {Uint8Array} bytes */
async function packed(bytes) {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return bytes;
  const stream = new Response(/** @type {Uint8Array<ArrayBuffer>} */ (bytes)).body?.pipeThrough(new CompressionStream("gzip"));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** @param {string} text */
const escape = (text) => text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`).replaceAll("&#38;", "&amp;");

/** SCORM's list of contents. @param {string} lab @param {string} title @param {string[]} names */
const contents = (lab, title, names) => `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="grapevine-${lab}" version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${title}</title>
      <item identifier="lesson" identifierref="page">
        <title>${title}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="launch.html">
${names.map((name) => `      <file href="${name}"/>\n`).join("")}    </resource>
  </resources>
</manifest>
`;

/** A zip of the files as they are: most of it is packed already. @param {[string, Uint8Array][]} files */
function zip(files) {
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
  return new Blob([...parts, ...list, numbers([0x06054b50], 0, 0, files.length, files.length, [size], [at], 0)]);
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

const panel = document.getElementById("panel");
if (panel) {
  new MutationObserver(draw).observe(panel, { childList: true, characterData: true, subtree: true });
  draw();
}
