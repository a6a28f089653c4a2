// The moving picture in the catalogue of labs: the recorded beginning of the lab
// that is pointed at or has the focus. later.js fetches this file when the
// catalogue is opened, where there is room beside it.

import { Stage } from "./draw/stage.js";
import { addStyle, make } from "./element.js";
import { Recording, recordingOf } from "./recording.js";

const [wide, high, scale] = [640, 460, 0.55]; // drawn as on a small page, and shown smaller
const restMillis = 150; // a pointer that only passes by changes nothing

addStyle(
  `#preview { grid-area: 2 / 1 / -1 / -1; z-index: 8; justify-self: end; width: ${wide * scale}px; margin: 4.25rem max(1.5rem, 50vw - 50.5rem) 0 0; }
  #preview:has(+ #catalogue:empty) { display: none; }
  #preview .frame { height: ${high * scale}px; overflow: hidden; outline: 1px solid var(--line); }
  #preview .screen { position: relative; width: ${wide}px; height: ${high}px; transform: scale(${scale}); transform-origin: 0 0; }
  #preview p { margin-top: 0.5rem; }`,
);
const screen = make("div", "screen");
const title = make("p", "quiet");
const preview = make("div", "", make("div", "frame", screen), title);
preview.id = "preview";
preview.inert = true; // the list says it all in words
document.getElementById("catalogue")?.before(preview);

const stage = new Stage(screen, { onpick() {}, onfirst() {}, onpainted() {} });
const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
let recording = newRecording();
let shown = "";
/** @type {any} */
let timer = 0;

function newRecording() {
  return new Recording({ now: () => 0, show: (bytes) => stage.take(bytes), seek() {} });
}

/** @param {Element | null | undefined} entry of the catalogue */
async function play(entry) {
  const link = entry?.querySelector("a");
  const lab = link?.hash.slice(1) ?? "";
  if (!link || lab === shown) return;
  shown = lab;
  const file = await recordingOf(lab);
  if (!file || lab !== shown) return;
  recording.end();
  recording = newRecording();
  title.textContent = link.textContent;
  recording.play(file, still ? -Infinity : undefined);
}

for (const how of ["pointerover", "focusin"]) {
  addEventListener(how, ({ target }) => {
    const entry = target instanceof Element && target.closest("#catalogue .labs > li");
    clearTimeout(timer);
    if (entry) timer = setTimeout(play, restMillis, entry);
  });
}
play((document.querySelector("#catalogue [aria-current]") ?? document.querySelector("#catalogue .labs a"))?.closest("li"));
