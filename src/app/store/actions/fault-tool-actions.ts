/** Picking a fault tool, and then its target. */
import { partitionOff, whyNotTarget } from '../../../session/frames/fault-tools.ts';
import { selectCanChoose } from '../state/choosing.ts';
import { selectPlaying, type UiStore } from '../state/state.ts';
import type { ToolActions } from '../state/tools.ts';

export function createFaultToolActions({
  getState: get,
  setState: set,
}: UiStore): Pick<ToolActions, 'pickTool' | 'pickTarget'> {
  return {
    pickTool(tool) {
      // A moving message is hard to hit.
      if (tool !== null && selectPlaying(get())) get().actions.pause();
      // The pickers would hide what the tool does to the messages, and the button that ends its fault.
      if (tool !== null && tool !== 'lie' && get().frame?.choices) get().actions.closeChoice();
      set({ activeTool: tool && { tool, side: [] }, faultMenu: null });
    },
    async pickTarget(target) {
      const { activeTool, frame, actions } = get();
      if (activeTool === null || frame === null) return actions.select(target);
      if (activeTool.isBusy) return;
      const { tool, side: before, task } = activeTool;
      if (task) return task.onFault({ tool, target });
      const refusal = whyNotTarget(tool, target, frame);
      if (refusal !== null) return set({ activeTool: { ...activeTool, refusal } });
      if (tool !== 'partition' || target.kind !== 'replica') {
        const byHand = tool === 'lie' && selectCanChoose(get());
        const applied = actions.applyFault({ tool, target, ...(byHand && { byHand }) });
        if (tool === 'lie') set({ activeTool: { tool, side: [], isBusy: true } });
        await applied;
        if (get().activeTool?.isBusy) set({ activeTool: null });
        return;
      }
      const { replica } = target;
      const side = before.includes(replica) ? before.filter((id) => id !== replica) : [...before, replica];
      // The smaller side of a partition has at most half of the replicas.
      if (side.length < Math.floor(frame.replicas.length / 2)) set({ activeTool: { tool, side } });
      else await actions.applyFault({ commands: [partitionOff(side, frame)] });
    },
  };
}
