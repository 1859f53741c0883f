/** Keeps a tool of the sandbox in the hand of somebody who solves a task or a challenge. */
import { useEffect } from 'react';
import { usePage } from '../../../../../app/store/hooks/use-store.ts';
import type { ActiveTool } from '../../../../../app/store/state/tools.ts';
import type { FaultTool } from '../../../../../session/frames/fault-tools.ts';

export const TOOL_HINTS: Readonly<Record<FaultTool, string>> = {
  crash: 'Choose a replica in the picture to crash it.',
  lie: 'Choose a replica in the picture to make it lie.',
  corrupt: 'Choose a replica in the picture to corrupt its ledger.',
  partition: 'Choose the replicas to cut off in the picture, or draw a line across the links.',
  delay: 'Choose a message in the picture to delay it, or a replica to delay what it sends.',
  drop: 'Choose a message in the picture to drop it, or a replica to drop what it sends.',
};

export function useHeldTool(held: ActiveTool | null): void {
  const { store } = usePage();
  useEffect(() => {
    if (held === null) return;
    const hold = (): void => store.setState({ activeTool: held });
    hold();
    // Opening a run puts the sandbox's tool away, but here it stays in the hand.
    const stop = store.subscribe(({ activeTool }) => activeTool ?? hold());
    return () => {
      stop();
      store.setState({ activeTool: null });
    };
  });
}
