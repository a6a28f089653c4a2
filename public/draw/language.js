// Texts in the page's language, which the html element's lang names.

/** @returns {"en" | "zh"} */
export function language() {
  return document.documentElement.lang.startsWith("zh") ? "zh" : "en";
}

/** @param {import("./frames.js").Text | undefined} text */
export function say(text) {
  return text ? text[language()] || text.en : "";
}

/** Says a text with a value in the place of each %s. @param {import("./frames.js").Text} text @param {...(string | number)} values */
export function fill(text, ...values) {
  return say(text).replace(/%s/g, () => String(values.shift()));
}
