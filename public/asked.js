// What the address of an embedded run asks for; the page's language, colours and
// shape are set at once.

import { runIn } from "./meant.js";
import { isOn, query } from "./query.js";

const root = document.documentElement;

root.lang = /^zh/i.test(query.get("lang") ?? "") ? "zh" : "en";
const system = matchMedia("(prefers-color-scheme: dark)");

function paint() {
  const theme = query.get("theme")?.toLowerCase();
  root.dataset.theme = theme === "dark" || theme === "light" ? theme : system.matches ? "dark" : "light";
}

/** The page around has changed its colours. The address says so, too: another run may follow. @param {string} theme */
export function setTheme(theme) {
  query.set("theme", theme);
  history.replaceState(history.state, "", `?${query}${location.hash}`);
  paint();
}

system.addEventListener("change", paint);
paint();

/** The stage alone is shown. */
export const alone = query.get("show")?.toLowerCase() === "stage";
root.dataset.show = alone ? "stage" : "playback";

/** Other runs are out of reach. */
export const locked = isOn("locked");
root.toggleAttribute("data-locked", locked);

/** The run, without "#". A whole address behind it will do. */
export const link = runIn(location.hash);

/** The visitor asked for less motion. */
export const still = matchMedia("(prefers-reduced-motion: reduce)").matches;

/** The run stands at an instant, which only the engine can draw. */
export const stands = /[?&]t=/.test(link);

/** It starts by itself, once it is seen. */
export const starts = stands || (isOn("autoplay") && !still);
