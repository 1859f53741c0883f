/** Holds what is on display: which attack, which moment and step of its run, and which line of the code. */
import { useEffect, useState } from 'react';
import type { StageCheck, StageJudgement, StageReplay } from '../../model/judgement.ts';
import type { RunRecording, ShownStep } from '../../model/recording.ts';
import { judgeDraft } from '../contained/client.ts';
import { type ReplayPlayback, usePlayback } from '../replay/use-playback.ts';
import type { JudgedCode } from '../use-judge.ts';
import type { CallChoice } from './lines.ts';

export interface RunDebugger extends Omit<ReplayPlayback, 'event' | 'stopAt'> {
  readonly check: StageCheck | undefined;
  readonly replay: StageReplay | null;
  readonly recording: RunRecording | null;
  /** Why the run has no recording. */
  readonly problem: string | undefined;
  /** The chosen step, or else the last one before the moment on display. */
  readonly step: ShownStep | undefined;
  readonly isStepping: boolean;
  /** The call of that step whose values the editor shows. */
  readonly call: CallChoice;
  /** A line of the attacked code. The editor scrolls to it whenever this is a new object. */
  readonly target: { readonly line: number } | null;
  chooseCheck(index: number): void;
  /** Without a line, the editor stays where it is. */
  follow(to: CodeMoment): void;
  chooseStep(step: ShownStep | undefined): void;
  showLine(line: number, call: CallChoice): void;
}

interface CodeMoment {
  readonly event: number;
  readonly at: number;
  readonly line: number | null;
  /** Without it, the last call that ran the line. */
  readonly call?: number | null;
}

interface EditorTarget {
  /** The run and the step to which it belongs. */
  readonly key: string;
  readonly event: number | undefined;
  readonly line: number;
  readonly call: CallChoice | null;
}

/** @param onStep is told when the learner chooses a step */
export function useDebugger(judged: JudgedCode | null, stage: string, onStep: () => void): RunDebugger {
  const { check, index, key, chooseCheck } = useShownCheck(judged);
  const replay = check?.replay ?? null;
  const { event, stopAt, ...playback } = usePlayback(`${key} ${replay?.end}`, replay?.end ?? 0);
  const recorded = useRecorded(judged, stage, replay && index);
  const recording = recorded?.recording ?? null;
  const steps = recording?.steps ?? [];
  const chosen = steps.find((step) => step.event === event);
  const step = chosen ?? steps.findLast(({ at }) => at <= playback.now) ?? steps[0];
  const [target, setTarget] = useState<EditorTarget | null>(null);
  const showLine: RunDebugger['showLine'] = (line, call) =>
    setTarget({ key, event: step?.event, line, call });
  const follow: RunDebugger['follow'] = ({ event: next, at, line, call = null }) => {
    stopAt(at, next);
    if (line !== null) setTarget({ key, event: next, line, call });
    onStep();
  };
  const chooseStep: RunDebugger['chooseStep'] = (next) => {
    if (next === undefined) return;
    // A handler may only call a helper, so its first condition says more than its first line.
    const telling =
      replay?.trail.findLast((entry) => entry.event === next.event) ??
      next.notes.find(({ kind }) => kind === 'condition');
    follow({ ...next, line: telling?.line ?? next.lines[0] ?? null, call: telling?.call ?? null });
  };
  function move(back: boolean): void {
    if (chosen) chooseStep(steps[steps.indexOf(chosen) + (back ? -1 : 1)]);
    else chooseStep(back ? step : (steps.find(({ at }) => at >= playback.now) ?? step));
  }
  return {
    ...playback,
    ...{ check, replay, recording, step, chooseCheck, follow, chooseStep, showLine },
    actions: recording ? { ...playback.actions, step: move } : playback.actions,
    problem: recorded?.status === 'mistake' ? recorded.summary : undefined,
    isStepping: chosen !== undefined,
    call: target?.key === key && target.event === step?.event ? findCall(target, step) : 0,
    target: target?.key === key ? target : null,
  };
}

function findCall({ call, line }: EditorTarget, step: ShownStep | undefined): CallChoice {
  return call ?? Math.max(0, step?.calls.findLastIndex(({ lines }) => lines.includes(line)) ?? 0);
}

type ShownCheck = Pick<RunDebugger, 'check' | 'chooseCheck'> & {
  readonly index: number;
  readonly key: string;
};

/** The run on display: the chosen one, else the first that fails, else the attack that opened the stage. */
function useShownCheck(judged: JudgedCode | null): ShownCheck {
  const checks = judged?.judgement?.checks ?? [];
  const failed = findFailed(judged);
  const [opening, setOpening] = useState(0);
  if (judged?.isOpening && failed > opening) setOpening(failed);
  // A choice lasts until the next attempt, or until the search finds an attack.
  const result = `${judged?.number} ${failed}`;
  const [chosen, setChosen] = useState({ result: '', index: 0 });
  const index = chosen.result === result ? chosen.index : failed >= 0 ? failed : opening;
  // Until the stored attacks have answered, only a failed one is shown.
  const isPending =
    failed < 0 && checks.some(({ kind, status }) => kind === 'stored' && status === 'waiting');
  const check = isPending ? undefined : checks[index];
  return { check, index, key: `${result} ${index}`, chooseCheck: (at) => setChosen({ result, index: at }) };
}

function findFailed(judged: JudgedCode | null): number {
  return judged?.judgement?.checks.findIndex(({ status }) => status === 'failed') ?? -1;
}

/** A judgement brings the recording of its first failure. Any other run is played again in a new frame. */
function useRecorded(judged: JudgedCode | null, stage: string, record: number | null): StageJudgement | null {
  const [again, setAgain] = useState<{ key: string; judgement: StageJudgement | null } | null>(null);
  const isIncluded = record === findFailed(judged);
  const [code, key] = [judged?.code, `${judged?.number} ${record}`];
  useEffect(() => {
    if (code === undefined || record === null || isIncluded) return;
    const controller = new AbortController();
    void judgeDraft(code, { stage, search: false, record }, () => {}, controller.signal).then(
      (judgement) => judgement && setAgain({ key, judgement }),
    );
    return () => controller.abort();
  }, [code, stage, record, isIncluded, key]);
  if (isIncluded) return judged?.judgement ?? null;
  return again?.key === key ? again.judgement : null;
}
