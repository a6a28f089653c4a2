// Makes elements, for the few parts that JavaScript builds without Go.

/** @param {string} tag @param {string} look its classes @param {(Node | string)[]} content */
export function make(tag, look, ...content) {
  const element = document.createElement(tag);
  if (look) element.className = look.trim();
  element.append(...content);
  return element;
}

/**
 * Styles for adoptedStyleSheets: a page's policy may forbid style elements that a script makes.
 * @param {string} text @param {typeof window} view whose document they are for: no other takes them
 */
export function sheet(text, view = window) {
  const made = new view.CSSStyleSheet();
  made.replaceSync(text);
  return made;
}
