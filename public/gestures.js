// Small habits of the hand that the page meets half-way, and what it fetches when
// somebody is about to need it.

import { catalogue } from "./engine.js";

let searched = false;

addEventListener("focusin", ({ target }) => {
  if (!(target instanceof Element)) return;
  // Whoever comes to a text to copy has all of it selected.
  if (target.matches(".share pre")) getSelection()?.selectAllChildren(target);
  if (!target.matches("#find")) return;
  // Who opens the catalogue can also look for a preset,
  if (!searched) {
    searched = true;
    catalogue().then(/** @type {any} */ (globalThis).grapevine.onframe).catch(() => (searched = false));
  }
  // and has moving pictures beside it, where there is room.
  if (innerWidth > 1050) import(new URL("preview.js", import.meta.url).href).catch(() => {});
});

addEventListener("click", ({ target }) => {
  if (!(target instanceof Element && target.closest("#tab-share"))) return;
  for (const name of ["shortlink.js", "pack.js"]) import(new URL(name, import.meta.url).href).catch(() => {});
});

// A switch takes the space bar from whoever came to it by keyboard. After a
// click it has no focus, and the space bar plays, as it does everywhere.
addEventListener("mousedown", (event) => {
  if (event.target instanceof Element && event.target.closest(".switch")) event.preventDefault();
});

// A long list is one stop for the Tab key (oneStop in ui/tree.go): these keys go through it.
addEventListener("keydown", (event) => {
  const { target, key } = event;
  if (!(target instanceof HTMLElement) || !target.matches("[data-arrows]") || event.altKey || event.ctrlKey || event.metaKey) return;
  const all = /** @type {HTMLElement[]} */ ([...(target.closest(".one-stop")?.querySelectorAll("[data-arrows]") ?? [])]);
  const at = all.indexOf(target);
  const next = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: all.length - 1 }[key];
  if (next === undefined) return;
  event.preventDefault();
  all[next]?.focus();
});
