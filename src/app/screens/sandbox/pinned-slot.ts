/** A frame holds only a few slots of a long log, so the engine must know which one the user has pinned. */
import { useEffect } from 'react';
import type { Slot } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { untilArrived } from '../../store/actions/local-view-actions.ts';
import { type PageServices, usePage, useUi } from '../../store/hooks/use-store.ts';

export function usePinnedSlot(): void {
  const { store, engine } = usePage();
  const slot = useUi((state) => state.pinnedSlot);
  useEffect(() => {
    if (slot === null) return;
    void keepOnBoard({ store, engine }, slot);
    return () => void engine.pinSlot(null);
  }, [store, engine, slot]);
}

export async function keepOnBoard(
  { store, engine }: Pick<PageServices, 'store' | 'engine'>,
  slot: Slot,
): Promise<void> {
  await engine.pinSlot(slot);
  await untilArrived(store);
  const shown = store.getState().frame;
  if (shown === null || !lacksSlot(shown, slot)) return;
  const { board } = await engine.frame(shown.cursor);
  const { frame, landed, reasonChoice } = store.getState();
  if (frame !== shown || board === undefined) return;
  const renewed = { ...shown, board };
  store.setState({
    frame: renewed,
    landed: landed === shown ? renewed : landed,
    reasonChoice: reasonChoice?.frame === shown ? { ...reasonChoice, frame: renewed } : reasonChoice,
  });
}

function lacksSlot({ board }: Frame, slot: Slot): boolean {
  if (board === undefined || board.kind === 'graph') return false;
  const log = board.kind === 'logs' ? board : board.strip;
  return log !== undefined && slot <= log.lastSlot && !log.columns.some((column) => column.slot === slot);
}
