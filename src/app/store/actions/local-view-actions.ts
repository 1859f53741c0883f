/** Store actions that narrow the view: to what one replica knows, or to a replica or payment to follow. */

import type { EngineApi } from '../../../engine/engine.ts';
import { extensions } from '../../extensions/extensions.ts';
import { followedName } from '../../format/followed.ts';
import { sentenceCase } from '../../format/names.ts';
import { selectCursor, type UiStore } from '../state/state.ts';
import type { ToolActions } from '../state/tools.ts';

/** Resolves when no move is under way. A move that arrives later would show the state from before. */
export function untilArrived({ getState, subscribe }: UiStore): Promise<void> {
  return new Promise((resolve) => {
    if (getState().mode !== 'moving') return resolve();
    const stop = subscribe(({ mode }) => {
      if (mode === 'moving') return;
      stop();
      resolve();
    });
  });
}

export function createLocalViewActions(
  engine: EngineApi,
  store: UiStore,
): Pick<ToolActions, 'setLocalView' | 'follow'> {
  const { getState: get, setState: set } = store;
  return {
    follow: async (followed) => {
      await untilArrived(store);
      const cursor = selectCursor(get());
      const frame = await engine.follow(followed, cursor);
      if ('problem' in frame) {
        const text = `There is nothing to follow: ${frame.problem}.`;
        get().actions.notify('page', { tone: 'problem', text });
      } else if (selectCursor(get()) === cursor) {
        const spoken = `Following ${followed ? followedName(followed) : 'nothing'}.`;
        // Only a move knows that the run rests here.
        const closing = get().frame?.closing;
        const shown = { ...frame, ...(closing && { closing }) };
        set({ frame: shown, landed: shown, spoken });
      }
    },
    setLocalView: async (viewer) => {
      await untilArrived(store);
      const cursor = selectCursor(get());
      const seen = await engine.setLocalView(viewer, cursor);
      if ('problem' in seen) {
        const text = `${sentenceCase(seen.problem)}.`;
        const { info } = get();
        const offer = viewer === null && info !== null ? extensions.findLiarOffer?.(info) : null;
        get().actions.notify('page', { tone: 'info', text, ...(offer && { offer }) });
        return;
      }
      const moved = await engine.move(cursor, { kind: 'event', target: cursor });
      if (selectCursor(get()) !== cursor) return;
      const { frame, info } = moved;
      const verdicts = await engine.verdicts(cursor);
      const spoken = viewer === null ? 'What is true.' : `What R${viewer} knows.`;
      set({ frame, landed: frame, info, verdicts, spoken });
    },
  };
}
