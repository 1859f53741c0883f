/** Puts a task's tool in the learner's hand. */
import { useState } from 'react';
import { useUi } from '../../../../../app/store/hooks/use-store.ts';
import { selectCursor } from '../../../../../app/store/state/state.ts';
import type { Fault, FaultTool } from '../../../../../session/frames/fault-tools.ts';
import { chosenReplicas, gesturesOf, parseGestures } from '../../model/gestures.ts';
import type { OpenStep } from '../lesson-actions.ts';
import { useAttempt } from './use-attempt.ts';
import { useHeldTool } from './use-held-tool.ts';

interface Tools {
  readonly tool: FaultTool | undefined;
  readonly pick: (tool: FaultTool) => void;
  /** Why the last gesture was refused; null if it was not. */
  readonly refusal: string | null;
  readonly undo: () => void;
}

export function useTools(open: OpenStep): Tools {
  const { step, place } = open;
  const { change, undo, refusal, clearRefusal } = useAttempt(open);
  const lastGesture = step.attempt && parseGestures(place.cue.did ?? '').at(-1);
  const [tool, setTool] = useState(lastGesture?.tool ?? step.tools?.[0]?.tool);
  useActiveTool(open, tool, (fault) => void change((gestures) => [...gestures, ...gesturesOf(fault)]));
  const pick = (picked: FaultTool): void => {
    setTool(picked);
    clearRefusal();
  };
  return { tool, pick, refusal, undo };
}

/** The targets light up when the run has reached the question. */
function useActiveTool(
  { step, place }: OpenStep,
  tool: FaultTool | undefined,
  onFault: (fault: Fault) => void,
): void {
  const hasArrived = useUi((state) => selectCursor(state) >= step.shot.to);
  const side = tool === undefined ? [] : chosenReplicas(parseGestures(place.cue.did ?? ''), tool);
  const offered = step.tools?.find((other) => other.tool === tool)?.replicas ?? [];
  // The ring itself marks these faults. With any other tool, a chosen replica keeps a darker halo.
  const isDrawn = tool === 'crash' || tool === 'lie' || tool === 'partition';
  const replicas = offered.filter((id) => hasArrived && !(isDrawn && side.includes(id)));
  useHeldTool(tool === undefined ? null : { tool, side, task: { replicas, onFault } });
}
