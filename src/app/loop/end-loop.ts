/** Applies the remedy of a loop as an ordinary act, which Undo takes back, and goes on to the decision. */
import type { EngineApi } from '../../engine/engine.ts';
import type { LoopRemedy } from '../../session/frames/loop.ts';
import { selectCursor, type UiStore } from '../store/state/state.ts';

export async function endLoop(store: UiStore, engine: EngineApi, remedy: LoopRemedy): Promise<void> {
  const { actions, frame } = store.getState();
  const executed = frame?.replicas.map(({ glyph, onDisk }) => (glyph ?? onDisk)?.executedSlot ?? 0) ?? [];
  const isApplied =
    remedy.kind === 'rules'
      ? await actions.restart(await engine.planPaperRules(), 'faults')
      : await actions.intervene({ do: 'crash', replica: remedy.replica });
  if (!isApplied) return;
  const start = store.getState();
  const ending = await engine.loopEnding(selectCursor(start), remedy, executed);
  const hasUserMoved = store.getState().frame !== start.frame;
  if (ending === null || hasUserMoved || !(await actions.jumpTo(ending.cursor))) return;
  store.setState((state) => ({
    loopEnding: { ...ending, frame: state.frame },
    spoken: `${ending.headline} ${ending.rest}`,
  }));
}
