/** One stage: the code at full height, beside its task, the run that attacks it, and the debugger. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import * as v from 'valibot';
import { Breadcrumbs } from '../../../app/parts/breadcrumbs.tsx';
import { useEntryState } from '../../../app/routes/kept.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { useWindowEvent } from '../../../app/widgets/use-window-event.ts';
import { CodePane } from './code-pane.tsx';
import { mapLines } from './debugger/lines.ts';
import { useDebugger } from './debugger/use-debugger.ts';
import { keepVersion, recordStage, useDrafts } from './drafts.ts';
import { workshopEntry } from './entries.tsx';
import { StagePanels } from './panels.tsx';
import { workshopRoute } from './route.ts';
import { RunCard } from './run-card.tsx';
import { numberedStages, type OpenedStage, stageAfter } from './stages.ts';
import { isSearching, useJudge } from './use-judge.ts';

/** A phone shows one of these at a time. */
const VIEWS = ['Task', 'Code', 'Run'];

export function StageScreen({ opened }: { readonly opened: OpenedStage }): ReactNode {
  const { stage, draftKey } = opened;
  const draft = useDrafts((drafts) => drafts[draftKey]);
  const code = draft?.code ?? opened.start;
  const hasCustomDraft = opened.source !== 'built-in' && draft !== undefined;
  useEffect(() => {
    if (hasCustomDraft) recordStage(draftKey, stage);
  }, [hasCustomDraft, draftKey, stage]);
  const { judged, judge } = useJudge(opened);
  const [recent, setRecent] = useEntryState(`tabs of ${draftKey}`, v.array(v.string()), ['Task']);
  const [view, setView] = useEntryState(`view of ${draftKey}`, v.string(), 'Task');
  const onChoose = (tab: string): void => setRecent([...new Set([tab, ...recent])]);
  const debug = useDebugger(judged, stage.text, () => {
    onChoose('Step');
    if (view === 'Task') setView('Run');
  });
  useStepKeys(debug.actions.step);
  const attacked = judged?.code ?? code;
  const place = useMemo(() => mapLines(attacked, code), [attacked, code]);
  const [cursor, onCursor] = useState<number | null>(null);
  const line = cursor && mapLines(code, attacked)(cursor);
  const found = debug.recording?.steps.filter(({ lines }) => lines.includes(line ?? 0)) ?? [];
  const onRun = (text = code): void => {
    keepVersion(draftKey);
    onChoose('Run');
    setView('Run');
    onCursor(null);
    void judge(text);
  };
  const status = judged === null ? 'idle' : (judged.judgement?.status ?? 'running');
  const pass = status === 'passed' && !judged?.isOpening ? (judged?.judgement?.summary ?? null) : null;
  const hasPassed = draft?.passed === code;
  const isHolding = isSearching(judged) || pass !== null;
  const next = isHolding && opened.source === 'built-in' ? stageAfter(stage) : undefined;
  const readNext = (): void => {
    onChoose('Next');
    setView('Task');
  };
  // On a phone, a failure of the search would otherwise stay hidden behind the task.
  if (next === undefined && recent.includes('Next')) {
    setRecent(recent.filter((tab) => tab !== 'Next'));
    if (view === 'Task') setView('Run');
  }
  const showsStep = debug.isStepping || recent[0] === 'Step';
  return (
    <main
      className="workshop has-cards"
      data-status={status}
      data-busy={status === 'running'}
      data-view={view}
    >
      <Head {...{ opened, code, hasPassed }} />
      <div className="workshop-actions flex-row">
        <nav aria-label="Views">
          {VIEWS.map((name) => (
            <Button key={name} look="quiet" aria-pressed={view === name} onClick={() => setView(name)}>
              {name}
            </Button>
          ))}
        </nav>
        <Buttons {...{ opened, hasPassed, onRun }} />
        {next && !hasPassed && (
          <Button look="large" title="Read the next stage while the search goes on" onClick={readNext}>
            Read ahead
          </Button>
        )}
      </div>
      <div className="workshop-cards">
        <CodePane {...{ opened, code, judged, debug, place, showsStep, line, found, onCursor, onRun }} />
        <StagePanels {...{ opened, debug, place, pass, next, recent, onChoose }} isEdited={attacked !== code}>
          <RunCard {...{ opened, code, judged, debug, found }} />
        </StagePanels>
      </div>
    </main>
  );
}

/** The arrow keys step, unless the focus is on something that needs them. F8 steps from anywhere. */
function useStepKeys(step: (back: boolean) => void): void {
  useWindowEvent('keydown', (press) => {
    const { key, target, shiftKey } = press;
    if (press.defaultPrevented || press.altKey || press.ctrlKey || press.metaKey) return;
    const isTaken = target instanceof Element && target.closest('input, select, .cm-editor, [role=dialog]');
    if (key !== 'F8' && (isTaken || shiftKey || !['ArrowLeft', 'ArrowRight'].includes(key))) return;
    press.preventDefault();
    step(key === 'ArrowLeft' || shiftKey);
  });
}

interface HeadProps {
  readonly opened: OpenedStage;
  readonly hasPassed: boolean;
}

function Head({ opened, code, hasPassed }: HeadProps & { readonly code: string }): ReactNode {
  const { stage } = opened;
  const place = numberedStages.includes(stage) ? `Stage ${stage.id} of ${numberedStages.length}: ` : '';
  const submitted = `A student’s submission${code === opened.start ? '' : ', which you have changed'}`;
  const status = opened.source === 'student' ? submitted : hasPassed ? 'You have passed this stage.' : null;
  const up = { label: workshopEntry.title, hash: workshopEntry.hash };
  return (
    <header>
      <Breadcrumbs navPage="learn" up={up} here={place + stage.title} language={stage.language} />
      <h1 lang={status === null ? stage.language : undefined}>{status ?? stage.headline}</h1>
    </header>
  );
}

function Buttons({
  opened: { stage, source },
  hasPassed,
  onRun,
}: HeadProps & { readonly onRun: () => void }): ReactNode {
  const goesOn = hasPassed && source === 'built-in' && numberedStages.includes(stage);
  const next = stageAfter(stage);
  return (
    <>
      <Button
        look={goesOn ? 'large' : 'large primary'}
        title="Ctrl+Enter in the editor"
        onClick={() => onRun()}
        data-in-view
      >
        Attack it
      </Button>
      {goesOn && (
        <a className="button large primary" href={workshopRoute.hash({ stage: next?.id })}>
          {next ? 'Next stage' : 'Finish'}
        </a>
      )}
    </>
  );
}
