// Where the editor stands in the page, on screens of any size.

import { addStyle } from "./element.js";

addStyle(`
  #editor { display: none; flex: 1; min-height: 0; flex-direction: column; gap: 8px; padding: 8px 16px 16px; }
  #editor:focus-visible { outline-offset: -2px; }
  [data-panel="code"] #editor { display: flex; }
  [data-panel="code"] #panel { flex: none; }
  [data-panel="code"] .sheet-body { display: none; }
  #editor .run { background: var(--accent); color: var(--on-accent); border-color: var(--accent); }
  [data-panel="code"] #side { width: min(40rem, 50vw); border-left: 1px solid var(--line); }
  #editor > .code { flex: 1; min-height: 0; border: 1px solid var(--edge); }
  #editor [hidden] { display: none; }
  #editor > .said { min-height: 1.45em; max-height: 6em; overflow: auto; overflow-wrap: anywhere; }
  #editor > .said[data-wrong] { color: var(--c-pink); }
  /* Two runs beside the code need the place of labs and parameters, and some of the editor's. */
  @media (min-width: 66.01rem) and (max-width: 105rem) {
    [data-both][data-panel="code"]:not([data-present]) body { grid-template-columns: 0 minmax(0, 1fr) auto 4.25rem; }
    [data-both][data-panel="code"] :is(#left, #fold-left) { display: none; }
    [data-both][data-panel="code"] #side { width: min(40rem, 40vw); }
  }
  @media (max-width: 45rem) {
    [data-panel="code"] #side { display: flex; width: auto; height: 60dvh; border-left: 0; }
    [data-panel="code"] body > #caption { max-height: 4.25rem; } /* the editor tells the verdict too */
    #editor .actions { flex-wrap: nowrap; overflow-x: auto; } /* the code needs the room */
    #editor .actions button { flex: none; }
  }
  /* In a low window the code goes first: one line of buttons, and words that scroll. Its tab closes it. */
  @media (max-height: 30rem) {
    [data-panel="code"] .sheet-head { position: absolute; clip-path: inset(50%); } /* its title still takes the focus */
    [data-panel="code"] .sheet-head button { display: none; }
    #editor { gap: 4px; padding: 4px 8px; }
    #editor .actions { flex: none; flex-wrap: nowrap; overflow-x: auto; scrollbar-width: thin; }
    #editor .actions button { flex: none; min-height: 2rem; }
    #editor > .said { flex: none; max-height: 18dvh; font-size: var(--s1); }
  }
  /* What a phone's keyboard leaves, where it shrinks the page: that is all for the code. */
  @media (max-width: 30rem) and (max-height: 32rem) {
    [data-panel="code"] :is(#notices, body > #caption, #transport, .sheet-head) { display: none; }
    [data-panel="code"] #side { height: 100dvh; }
  }
`);
