// Reads the attributes of <grapevine-lab> as they were meant.

import { runIn } from "./meant.js";

/** What is shown, and the least height that it needs, in pixels. */
export const heights = new Map([["stage", 240], ["playback", 360], ["all", 640]]);

/**
 * An attribute as it was meant: text programs make quotes and spaces of their
 * own, and a Chinese keyboard writes full-width signs. The engine mends the rest.
 * @param {string} text
 */
export const plain = (text) => text.normalize("NFKC").replace(/[\u200b-\u200f\u2060\ufeff"'“”„‘’]/g, "").trim().toLowerCase();

/**
 * Closes up numbers as the page writes them: "1,000", "10 %", "1 min 2.5 s". A decimal
 * comma stays, and so does the space before a parameter's name that begins like a unit.
 * @param {string} text
 */
const closedUp = (text) => text
  .replace(/[\d.]+(,\d+)+/g, (number) => (/^[1-9]\d{0,2}(,\d{3})+$/.test(number) ? number.replaceAll(",", "") : number))
  .replace(/(\d\s*(%|h|min|m|[muμ]?s)(\s+[\d.]*(?=\d))?)+(?![\w-]|\s*=)/g, (amount) => amount.replace(/\s/g, "").replace("min", "m"));

/**
 * Whether the value of a switch, in an attribute or an address, turns it on. It does by
 * being there; but templates write "false", Python "False", and video players take 0.
 * @param {string | null} text
 */
export const turnsOn = (text) => text !== null && !["false", "0"].includes(plain(text));

/**
 * The link of a run, or what is wrong with the attributes.
 * @param {(name: string) => string | null} attribute
 * @returns {{link: string} | {wrong: "lab" | "seed" | "params" | "show" | "start", detail: string}}
 */
export function linkOf(attribute) {
  // People also paste a link to a run, or write the name as that of the lab's lesson, gossip-rumor.
  const [name, given = ""] = runIn(attribute("lab") ?? "").split("?");
  const spelt = plain(name).replace(/\s*\/\s*/, "/");
  const lab = spelt.includes("/") ? spelt : spelt.replace("-", "/");
  if (!/^[a-z0-9-]+\/[a-z0-9-]+$/.test(lab)) return { wrong: "lab", detail: `lab="${attribute("lab") ?? ""}"` };
  const show = plain(attribute("show") ?? "");
  if (show && !heights.has(show)) return { wrong: "show", detail: show };
  const query = [];
  for (const setting of closedUp(plain(attribute("params") ?? "")).replace(/\s*=\s*/g, "=").split(/[\s,;&、]+/).filter(Boolean)) {
    const [, name, value] = /^([a-z0-9_-]+)=(\S+)$/.exec(setting) ?? [];
    if (!name) return { wrong: "params", detail: setting };
    query.push(`${name}=${encodeURIComponent(value)}`);
  }
  const seed = closedUp(plain(attribute("seed") ?? ""));
  if (seed) {
    if (!/^\d{1,20}$/.test(seed) || BigInt(seed) >= 2n ** 64n) return { wrong: "seed", detail: seed };
    query.push(`seed=${seed}`);
  }
  const version = plain(attribute("version") ?? "");
  if (version) query.push(`v=${encodeURIComponent(version)}`);
  const script = attribute("script");
  if (script !== null) {
    // Empty is not absent. A ';' parts the actions, so it stays as it is.
    query.push(`do=${script.split(";").map((action) => encodeURIComponent(action.trim())).join(";")}`);
  }
  const start = closedUp(plain(attribute("start") ?? "")).replace(/^[\d.]+$/, "$&s"); // seconds, as for a film
  if (start) {
    if (!/^(\d+(\.\d+)?(h|m|s|ms|us|μs))+$/.test(start)) return { wrong: "start", detail: start };
    query.push(`t=${start.replace("μ", "u")}`);
  }
  // What stands beside a link wins.
  const set = new Set(query.map((part) => part.split("=")[0]));
  query.unshift(...given.split("&").filter((part) => part && !set.has(part.split("=")[0])));
  return { link: query.length > 0 ? `${lab}?${query.join("&")}` : lab };
}

/** A bare number means pixels; what is no height is "", and not let into the style. @param {string} text */
export function heightOf(text) {
  const height = plain(text).replace(/;|(?<=\d)\s+(?=[a-z%])/g, "").replace(/^[\d.]+$/, "$&px");
  return height !== "auto" && CSS.supports("height", height) ? height : "";
}

/** The folder that an address means, also without a slash at its end, or with a page in it. @param {string} address */
export function folderOf(address) {
  const folder = new URL(address, document.baseURI);
  if (address && !/(\/|\.html?)$/.test(folder.pathname)) folder.pathname += "/";
  return folder;
}
