/** Picking a fault tool, and then its target. */
import { endpointNames } from '../../../core/text/names.ts';
import {
  type FaultTool,
  partitionOff,
  whyNotTarget,
  whyUnavailable,
} from '../../../session/frames/fault-tools.ts';
import { selectCanChoose } from '../state/choosing.ts';
import { selectPlaying, type UiStore } from '../state/state.ts';
import type { ToolActions } from '../state/tools.ts';

const NO_TARGET = 'You have not chosen anything yet. Press again to go on without this fault.';

/** These tools stay in hand after a click. */
const REPEATING_TOOLS: readonly FaultTool[] = ['crash', 'delay', 'drop'];

/** A tool that has acted stays in hand only for the moment at which it did so. */
export function putUsedToolAway({ getState: get, setState: set }: UiStore): void {
  if (get().activeTool?.isUsed) set({ activeTool: null });
}

/** Cuts off the replicas that Partition has collected. The engine answers any later call after this one. */
export function applyChosenSide({ getState: get }: UiStore): void {
  const { activeTool, frame, actions } = get();
  if (activeTool === null || activeTool.task || activeTool.side.length === 0 || frame === null) return;
  void actions.applyFault({ commands: [partitionOff(activeTool.side, frame)] });
}

/**
 * Before the run goes on, the tool acts on what was chosen and is put away, because its hint would hide the
 * caption. If nothing was chosen, it asks once more, and the result is false.
 */
export function finishTool(store: UiStore): boolean {
  applyChosenSide(store);
  putUsedToolAway(store);
  const { activeTool, frame } = store.getState();
  if (activeTool === null) return true;
  const { tool, task, isBusy, refusal } = activeTool;
  const needsTarget = !task && !isBusy && frame !== null && whyUnavailable(tool, frame) === null;
  const asksAgain = needsTarget && refusal !== NO_TARGET;
  store.setState({ activeTool: asksAgain ? { ...activeTool, refusal: NO_TARGET } : null });
  return !asksAgain;
}

export function createFaultToolActions(store: UiStore): Pick<ToolActions, 'pickTool' | 'pickTarget'> {
  const { getState: get, setState: set } = store;
  return {
    pickTool(tool) {
      const side = get().activeTool?.side ?? [];
      if (tool !== null) applyChosenSide(store);
      else if (side.length > 0) {
        const text = `You have put Partition away without cutting off ${endpointNames(side)}.`;
        get().actions.notify('act', { tone: 'info', text });
      }
      // A moving message is hard to hit.
      if (tool !== null && selectPlaying(get())) get().actions.pause();
      // The pickers would hide what the tool does to the messages, and the button that ends its fault.
      if (tool !== null && tool !== 'lie' && get().frame?.choices) get().actions.closeChoice();
      set({ activeTool: tool && { tool, side: [] } });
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
        if (REPEATING_TOOLS.includes(tool)) set({ activeTool: { tool, side: [], isUsed: true } });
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
