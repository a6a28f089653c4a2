// Nodes and packets in words, for tooltips and for readers of the screen.

import { DOWN, PAUSED, STATE_MASK } from "./frames.js";
import { say } from "./language.js";

/** @typedef {import("./frames.js").Scene} Scene */
/** @typedef {import("./frames.js").Picture} Picture */
/** @typedef {import("./sequence.js").Frame} Sequence */

export const words = {
  down: { en: "crashed", zh: "已崩溃" },
  paused: { en: "paused", zh: "已暂停" },
  message: { en: "message", zh: "消息" },
  lost: { en: "lost", zh: "丢失" },
  refused: { en: "the receiver was down", zh: "接收方已崩溃" },
  flying: { en: "on its way", zh: "传输中" },
  arrived: { en: "arrived", zh: "已送达" },
  copy: { en: " (a copy made by the network)", zh: "（网络造成的重复包）" },
  comma: { en: ", ", zh: "，" },
  colon: { en: ": ", zh: "：" },
  stop: { en: ". ", zh: "。" },
};

/** @param {Scene} scene @param {number} node */
export function roleOf(scene, node) {
  return scene.roles.find((r) => node >= r.first && node < r.first + r.count) ?? { name: "node", first: 0, count: scene.nodes };
}

/** @param {Scene} scene @param {number} node @returns {string} for example "gossiper/3" */
export function nodeName(scene, node) {
  const role = roleOf(scene, node);
  return `${role.name}/${node - role.first}`;
}

/**
 * The node of the same name in another run, -1 if that has none. One more node in a role gives all behind it other numbers.
 * @param {Scene | null} scene @param {number} node @param {Scene | null} other
 */
export function namesake(scene, node, other) {
  if (!scene || node < 0) return -1;
  const { name, first } = roleOf(scene, node);
  const role = other?.roles.find((r) => r.name === name);
  return role && node - first < role.count ? role.first + node - first : -1;
}

/**
 * The least of a role's name that tells it from the others: "p" for "producer", "kb" for
 * "kafka-broker", "pul" beside "push". The only role needs none.
 * @param {Scene} scene @param {string} name
 */
export function shortRole(scene, name) {
  if (scene.roles.length < 2) return "";
  /** @param {string} whole @param {number} letters of its last word */
  const short = (whole, letters) => whole.split("-").map((word, i, all) => word.slice(0, i + 1 < all.length ? 1 : letters)).join("");
  let letters = 1;
  while (letters < name.length && scene.roles.some((other) => other.name !== name && short(other.name, letters) === short(name, letters))) letters++;
  return short(name, letters);
}

/**
 * A node and its state: "gossiper/3, infective, paused".
 * @param {Scene} scene @param {Picture} picture @param {number} node
 * @param {string} [inside] what its card shows
 */
export function describeNode(scene, picture, node, inside = "") {
  const bits = picture.states[node] ?? 0;
  const parts = [nodeName(scene, node), say(scene.states[bits & STATE_MASK]?.label)];
  if (bits & DOWN) parts.push(say(words.down));
  if (bits & PAUSED) parts.push(say(words.paused));
  return [parts.filter(Boolean).join(say(words.comma)), inside].filter(Boolean).join(say(words.stop));
}

/**
 * A packet: "push: gossiper/3 → gossiper/9".
 * @param {Scene} scene @param {Picture} picture @param {number} i the flight's index
 */
export function describeFlight(scene, picture, i) {
  return kindAndWay(scene, picture.kind[i], picture.from[i], picture.to[i]) + (picture.copy[i] ? say(words.copy) : "");
}

/**
 * A packet of the sequence view: "call: client/0 → server/0, arrived".
 * @param {Scene} scene @param {Sequence} q @param {number} i
 */
export function describePassage(scene, q, i) {
  const fate = [words.flying, words.arrived, words.lost, words.refused][q.fate[i]] ?? words.flying;
  return kindAndWay(scene, q.kind[i], q.sender[i], q.receiver[i]) + say(words.comma) + say(fate) + (q.copy[i] ? say(words.copy) : "");
}

/** @param {Scene} scene @param {number} kind @param {number} from @param {number} to */
function kindAndWay(scene, kind, from, to) {
  const name = say(scene.kinds[kind]?.label) || say(words.message);
  return `${name}${say(words.colon)}${nodeName(scene, from)} → ${nodeName(scene, to)}`;
}
