// What the page fetches only when somebody is about to need it.

import { catalogue } from "./engine.js";
import { fetchScript } from "./stall.js";

/**
 * Fetches what a panel needs when it opens, by its tab or by a lesson's link. What fails is tried again the next time.
 * @param {string} panel @param {() => Promise<unknown>} fetchIt @param {(error: unknown) => void} onfail
 */
export function whenOpened(panel, fetchIt, onfail) {
  const root = document.documentElement;
  let asked = false;
  new MutationObserver(() => {
    if (asked || root.dataset.panel !== panel) return;
    asked = true;
    fetchIt().catch((error) => {
      asked = false;
      onfail(error);
    });
  }).observe(root, { attributeFilter: ["data-panel"] });
}

/** Waits until a panel is open, if it is not. @param {string} panel */
export async function untilOpen(panel) {
  if (document.documentElement.dataset.panel === panel) return;
  await new Promise((resolve, reject) => whenOpened(panel, async () => resolve(true), reject));
}

// The Share panel works without these, so a failure is not told.
for (const name of ["shortlink.js", "pack.js"]) whenOpened("share", () => fetchScript(name), () => {});

let searched = false;

addEventListener("focusin", ({ target }) => {
  if (!(target instanceof Element && target.matches("#find"))) return;
  // Who opens the catalogue can also look for a preset,
  if (!searched) {
    searched = true;
    catalogue().then(/** @type {any} */ (globalThis).grapevine.onframe).catch(() => (searched = false));
  }
  // and has moving pictures beside it, where there is room.
  if (innerWidth > 1050) fetchScript("preview.js").catch(() => {});
});
