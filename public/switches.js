// Changes that put other code into the editor. They stay marked in its history, so that
// undoing or redoing one does not count as typing over the code.

import { invertedEffects, isolateHistory } from "@codemirror/commands";
import { StateEffect } from "@codemirror/state";

const mark = StateEffect.define();

/** @param {import("@codemirror/state").EditorState} state @param {string} insert */
export const switchTo = (state, insert) => ({
  changes: { from: 0, to: state.doc.length, insert },
  effects: mark.of(null),
  annotations: isolateHistory.of("full"),
});

/** @param {import("@codemirror/state").Transaction} made */
export const isSwitch = (made) => made.effects.some((effect) => effect.is(mark));

export const markedSwitches = invertedEffects.of((made) => (isSwitch(made) ? [mark.of(null)] : []));
