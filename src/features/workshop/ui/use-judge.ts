/** Attacks code in the contained worker, and holds the latest answer. A new attempt ends the one before. */
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { entryId } from '../../../app/routes/history.ts';
import { keepExtraFiles } from '../../../app/shell/offline/copy.ts';
import type { StageJudgement } from '../model/judgement.ts';
import { judgeDraft, warmUp } from './contained/client.ts';
import { endPass, recordPass, replaceCode, useDrafts } from './drafts.ts';
import { type OpenedStage, stageBefore } from './stages.ts';

export interface JudgedCode {
  readonly number: number;
  readonly code: string;
  /** A built-in stage opens with the stored attacks alone. That earns no pass. */
  readonly isOpening: boolean;
  /** Null until the first answer. */
  readonly judgement: StageJudgement | null;
}

/** True if the code has passed all stored attacks, and the search has not answered yet. */
export function isSearching(judged: JudgedCode | null): boolean {
  if (judged?.judgement?.status !== 'running' || judged.isOpening) return false;
  return judged.judgement.checks.every(({ kind, status }) => kind === 'search' || status === 'passed');
}

/** The learner has run this code during this visit, so the next stage may attack it by itself. */
let lastPassed: string | null = null;
/** Back returns to the last finished attack. A reload forgets it, because showing its steps runs the code. */
let lastAttack: { readonly entry: string; readonly draftKey: string; readonly judged: JudgedCode } | null =
  null;

function recallAttack(draftKey: string): JudgedCode | null {
  return lastAttack?.entry === entryId() && lastAttack.draftKey === draftKey ? lastAttack.judged : null;
}

export function useJudge({ stage, draftKey, start, source }: OpenedStage) {
  const [judged, setJudged] = useState(() => recallAttack(draftKey));
  const latest = useRef({ number: judged?.number ?? 0, controller: new AbortController() });
  const judge = async (code: string, isOpening = false): Promise<void> => {
    latest.current.controller.abort();
    latest.current = { number: latest.current.number + 1, controller: new AbortController() };
    const { number, controller } = latest.current;
    const show = (judgement: StageJudgement | null) => {
      if (!controller.signal.aborted) setJudged({ number, code, isOpening, judgement });
    };
    show(null);
    lastAttack = null;
    const request = { stage: stage.text, search: !isOpening };
    const judgement = await judgeDraft(code, request, show, controller.signal);
    show(judgement);
    if (judgement !== null && !controller.signal.aborted)
      lastAttack = { entry: entryId(), draftKey, judged: { number, code, isOpening, judgement } };
    if (judgement?.checks.some(({ status }) => status === 'failed')) endPass(draftKey, code);
    if (judgement?.status !== 'passed' || isOpening) return;
    lastPassed = code;
    recordPass(draftKey, code);
  };
  const open = useEffectEvent(() => {
    if (judged !== null) return;
    const drafts = useDrafts.getState();
    const draft = drafts[draftKey];
    if (source !== 'built-in' || (draft !== undefined && draft.passed === draft.code)) return;
    const previous = drafts[stageBefore(stage)?.id ?? '']?.passed;
    // Opening a stage is no edit, so any imported code for it counts as newer.
    if (draft === undefined && previous) replaceCode(draftKey, previous, 0);
    const code = draft?.code ?? previous ?? start;
    // Other code waits for a press, because it may be what crashed the tab.
    if (code === start || code === lastPassed) void judge(code, true);
  });
  useEffect(() => {
    // `judgeDraft` tries again, and reports a failure.
    warmUp().then(
      () => keepExtraFiles('workshop'),
      () => undefined,
    );
    open();
    return () => latest.current.controller.abort();
  }, []);
  return { judged, judge };
}
