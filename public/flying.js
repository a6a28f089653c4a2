// Marks in the folded legend which kinds of packets are flying: a presentation has one line
// for them, and names these first.

const readingMillis = 2000; // the line stands for as long, or it would shuffle with every packet

/** @type {Iterable<number>} */
let onStage = [];
/** @type {Set<number>} */
let lately = new Set();

/** @param {Uint8Array} kinds of the packets in a picture */
export function noteFlying(kinds) {
  onStage = kinds;
  for (const kind of kinds) lately.add(kind);
}

setInterval(() => {
  const line = document.querySelector("[data-present] #legend .kinds");
  if (line && lately.size > 0) {
    const isCut = line.scrollHeight > 1.5 * line.clientHeight; // where all have room, they keep their places
    for (const sign of line.querySelectorAll("[data-kind]")) {
      sign.toggleAttribute("data-flying", isCut && lately.has(Number(sign.getAttribute("data-kind"))));
    }
  }
  lately = new Set(onStage); // a run that is paused sends no more pictures
}, readingMillis);
