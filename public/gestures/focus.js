// A control that goes away or is hidden while it has the focus leaves it to the nearest thing
// around it that stays, or a screen reader would begin anew at the page's top. Not to the control
// that takes its place: a second Enter would press what nobody has chosen. A panel that closes leaves it to its tab.

/** @type {EventTarget[]} what has the focus, and all around it */
let focused = [];
addEventListener("focusin", (event) => (focused = event.composedPath()));
addEventListener("focusout", ({ target }) => {
  // Some browsers tell of it while they take the control out.
  queueMicrotask(() => {
    if (target === focused[0] && target instanceof Node && target.isConnected) focused = [];
  });
});
new MutationObserver((changes) => {
  const [control] = focused;
  if (!(control instanceof Element)) return;
  // Whether it is hidden takes a layout to know: that is asked only when the panel has changed.
  const panel = changes.find(({ attributeName }) => attributeName);
  if (control.isConnected && !(panel && control.getClientRects().length === 0)) return;
  const elsewhere = !focused.some((it) => it === document.activeElement);
  const around = [...focused, document.getElementById(`tab-${panel?.oldValue}`)].find((it) => it instanceof HTMLElement && it.matches("body *") && it.offsetWidth * it.offsetHeight > 0)
    ?? document.getElementById("caption");
  focused = [];
  if (!(around instanceof HTMLElement) || elsewhere || !document.hasFocus()) return;
  if (!around.matches("[tabindex], button")) {
    around.tabIndex = -1;
    around.addEventListener("blur", () => around === document.activeElement || around.removeAttribute("tabindex"), { once: true });
  }
  around.focus({ preventScroll: true });
}).observe(document.documentElement, { childList: true, subtree: true, attributeFilter: ["data-panel"], attributeOldValue: true });
