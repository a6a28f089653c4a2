// The legend of an embedded run: what the shapes and colours on the stage mean.
// Its elements are those of the full page (viewLegend in ui/view_legend.go), so that the
// same style sheet dresses them.

import { say } from "./draw/language.js";
import { make } from "./element.js";

/** @typedef {import("./draw/frames.js").Text} Text */
/** @typedef {import("./draw/frames.js").Sign} Sign */
/**
 * @typedef {object} Run
 * @property {import("./draw/frames.js").State[] | null} states
 * @property {import("./draw/frames.js").Kind[] | null} kinds
 * @property {Sign[] | null} [signs]
 */

const maxUnfolded = 6; // entries that a phone has room for
const maxPackets = 3; // each takes a whole line

const words = {
  legend: { en: "Legend", zh: "图例" },
  packets: { en: "Packets", zh: "数据包" },
  crashed: { en: "crashed", zh: "已崩溃" },
  cut: { en: "cut: at a bar, a line or a tint's edge", zh: "已切断：断在杠、线或色块边缘" },
};

export class Legend {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
  }

  /** @param {Run} run */
  show({ states, kinds, signs }) {
    const nodes = (states ?? []).map(({ id, shape, color, label }) => entry(`node ${shape} c-${color}`, "", label, id));
    const cells = (signs ?? []).map(({ look, color = "grey", mark, label }) => entry(`cell ${look ?? ""} c-${color}`, mark, label));
    const packets = (kinds ?? []).filter((kind) => !kind.unused).map(({ color, mark, label }) => entry(`packet c-${color}`, mark, label));
    const isLong = nodes.length + cells.length + packets.length > maxUnfolded || packets.length > maxPackets;
    // What a run may come to: see count.
    nodes.push(entry("node down c-grey", "", words.crashed, "crashed"), entry("cut", "", words.cut, "cut"));
    for (const item of nodes.slice(-2)) item.hidden = true;
    const lists = make("div", "lists", make("ul", "", ...nodes), make("ul", "cells", ...cells), make("ul", "packets", ...packets));
    this.host.replaceChildren(...(isLong ? [row(nodes, packets, lists), lists] : [lists]));
  }

  /** @param {{counts?: {state: string, nodes: number}[] | null, cut?: boolean}} status */
  count({ counts, cut }) {
    for (const { state, nodes } of [...(counts ?? []), { state: "cut", nodes: Number(cut ?? false) }]) {
      for (const item of this.host.querySelectorAll(`[data-state="${state}"]`)) {
        const number = item.querySelector("b");
        if (number && state !== "cut") number.textContent = String(nodes);
        item.classList.toggle("none", nodes === 0);
        if (state === "cut" || state === "crashed") item.toggleAttribute("hidden", nodes === 0);
      }
    }
  }
}

/** What a long legend folds into. @param {HTMLElement[]} nodes @param {HTMLElement[]} packets @param {HTMLElement} lists */
function row(nodes, packets, lists) {
  const copy = (/** @type {HTMLElement} */ item) => {
    const sign = make("span", "", ...[...item.children].map((part) => part.cloneNode(true)));
    if (item.dataset.state) sign.dataset.state = item.dataset.state;
    sign.hidden = item.hidden;
    return sign;
  };
  const button = make("button", "signs plain", make("span", "word all", say(words.legend)), make("span", "word rest", say(words.packets)));
  for (const line of [make("span", "states", ...nodes.map(copy)), make("span", "kinds", ...packets.map(copy))]) {
    line.setAttribute("aria-hidden", "true");
    button.append(line);
  }
  button.setAttribute("aria-expanded", "false");
  button.setAttribute("aria-controls", (lists.id = "signs"));
  button.onclick = () => button.setAttribute("aria-expanded", String(button.getAttribute("aria-expanded") === "false"));
  lists.tabIndex = 0; // it scrolls where it lies over the stage
  return button;
}

/** @param {string} look @param {string | undefined} mark @param {Text} label @param {string} [state] whose nodes are counted */
function entry(look, mark, label, state) {
  const sign = make("i", look, mark ?? "");
  sign.setAttribute("aria-hidden", "true");
  const item = make("li", "", sign, make("span", "", say(label)));
  if (state) {
    item.dataset.state = state;
    item.append(make("b", ""));
  }
  return item;
}
