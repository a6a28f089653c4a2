// Reads the address of an embedded run as it was meant.

/** What belongs before the "#", and people add at an address's end. No lab has such a parameter. */
const misplaced = /[?&](lang|theme|show|autoplay|locked)(?:=([\w-]*))?(?=[?&]|$)/g;

/**
 * The address with its run unescaped, where a template has escaped that as a whole,
 * and with the frame's own settings in their place. A sound one stays as it is.
 * @param {string} href
 */
export function meantBy(href) {
  const address = new URL(href);
  const run = address.hash
    .replace(/^#[\w-]+%2F[^?&]*/i, unescaped)
    .replace(misplaced, (_, name, value) => (address.searchParams.set(name, value ?? ""), ""));
  if (run === address.hash) return href;
  address.hash = run.replace(/[?&]/, "?");
  return address.href;
}

/**
 * The run in a fragment or alone, also behind a whole address. A "#" that no lab's name follows
 * is part of the run, as in the binding key "drink.#".
 * @param {string} hash
 */
export const runIn = (hash) => hash.replace(/^[^]*#(?=[\w-]+\/)|^(?![\w-]+\/[\w-]+\?)[^]*#/, "");

/** Loads this page anew if its address is not as it was meant, and says whether it does. */
export function reloadAsMeant() {
  const meant = meantBy(location.href);
  if (meant === location.href) return false;
  history.replaceState(history.state, "", meant);
  location.reload();
  return true;
}

/** @param {string} text */
function unescaped(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // the engine says what is wrong with it
  }
}
