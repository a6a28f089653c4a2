// A screen reader speaks each new value of the slider that has the focus, and so without end while a
// run plays. For it the timeline's number moves only with the visitor's hand; its text stays up to date.

const answered = 150; // milliseconds in which the page has followed a key

for (const how of ["focusin", "focusout", "keyup", "input"]) {
  addEventListener(how, ({ target }) => {
    if (!(target instanceof HTMLInputElement) || !target.matches("#timeline, #time")) return;
    const hold = () => (target.ariaValueNow = target.matches(":focus") ? target.value : null);
    if (how !== "keyup") hold();
    if (how !== "focusin") setTimeout(hold, answered);
  });
}
