// Leads from code that has held to the panel that searches for a run which breaks it.

import { scrollPanelTo } from "./element.js";

/** Opens that panel, and begins with the first check. */
export async function hunt() {
  document.getElementById("tab-measures")?.click();
  for (let frames = 0; frames < 100; frames++) {
    const check = document.querySelector('#panel li[data-state="held"]');
    const search = /** @type {HTMLElement | null | undefined} */ (check?.querySelector(":scope > div > button"));
    if (check && search) {
      search.focus({ preventScroll: true }); // what led here is hidden now
      search.click();
      scrollPanelTo(check, "middle");
      return;
    }
    await new Promise(requestAnimationFrame);
  }
}
