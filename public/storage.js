// What this browser keeps for the next visit; some browsers allow none of it.

/** @param {string} name @returns {string} "" if there is none */
export function stored(name) {
  try {
    return localStorage.getItem(name) ?? "";
  } catch {
    return "";
  }
}

/** @param {string} name @param {string} text "" forgets it */
export function store(name, text) {
  try {
    if (text) localStorage.setItem(name, text);
    else localStorage.removeItem(name);
  } catch {
    // Nothing is kept, then.
  }
}

/** Stores all or nothing: a full storage must not lose a text that moves from one name to another. @param {string[][]} entries name and text */
export function storeAll(entries) {
  const changes = entries.map(([name, text]) => ({ name, text, was: stored(name) }));
  changes.sort((a, b) => a.text.length - a.was.length - (b.text.length - b.was.length)); // what frees room goes first
  for (const { name, text } of changes) store(name, text);
  if (changes.every(({ name, text }) => stored(name) === text)) return;
  for (const { name, was } of changes.reverse()) store(name, was);
}
