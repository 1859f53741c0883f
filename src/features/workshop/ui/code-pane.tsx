/** The learner's code. It marks the lines of the step on display, and the line at which the trail ends. */
import { Toolbar } from 'radix-ui';
import { type ReactNode, useEffect, useId, useMemo, useState } from 'react';
import { LinkButton } from '../../../app/widgets/button.tsx';
import { Select } from '../../../app/widgets/fields/select.tsx';
import { formatCount } from '../../../core/text/names.ts';
import { withoutMarks } from '../../../session/narration/text/values.ts';
import type { StageJudgement } from '../model/judgement.ts';
import type { ShownStep } from '../model/recording.ts';
import { compileDraft } from './contained/compiler.ts';
import {
  type CallChoice,
  type LineMap,
  listResults,
  markStep,
  nameCalls,
  narrowToCall,
} from './debugger/lines.ts';
import type { RunDebugger } from './debugger/use-debugger.ts';
import { replaceCode, typeCode, useDrafts } from './drafts.ts';
import { DraftOffer } from './earlier-drafts.tsx';
import { CodeEditor } from './editor/code-editor.tsx';
import type { MarkedLine } from './editor/marks.ts';
import { FileMenu } from './file-menu.tsx';
import { Prose } from './prose.tsx';
import { type OpenedStage, stageBefore } from './stages.ts';
import type { JudgedCode } from './use-judge.ts';

interface CodePaneProps {
  readonly opened: OpenedStage;
  readonly code: string;
  readonly judged: JudgedCode | null;
  readonly debug: RunDebugger;
  /** From the lines of the attacked code to those of the editor. */
  readonly place: LineMap;
  readonly showsStep: boolean;
  /** The chosen line of the attacked code, and the steps in which it ran. */
  readonly line: number | null;
  readonly found: readonly ShownStep[];
  readonly onCursor: (line: number | null) => void;
  readonly onRun: (code?: string) => void;
}

export function CodePane(props: CodePaneProps): ReactNode {
  const { opened, code, judged, debug, place, showsStep, onCursor, onRun } = props;
  // After an edit, the mistake may be fixed.
  const judgement = judged?.code === code ? judged.judgement : null;
  const run = judgement && debug.replay;
  const typo = useCompileMistake(code);
  const mistake = judgement?.status === 'mistake' ? judgement : typo;
  const line = (mistake ?? run?.fatal)?.line ?? null;
  const note = mistake?.summary ?? run?.fatal?.text;
  const look = mistake || run?.fatal?.isCause ? 'fatal' : 'symptom';
  const [step, values, origin] = [showsStep && debug.step, debug.recording?.values, run?.trail.at(-1)];
  const marks = useMemo(
    (): readonly MarkedLine[] => [
      ...(step && values ? markStep(narrowToCall(step, debug.call), values, place) : []),
      ...(line === null ? [] : [{ line, look } as const]),
    ],
    [step, debug.call, values, place, line, look],
  );
  const label = look === 'fatal' ? `Line ${line}:` : `This is where it showed (line ${line}):`;
  return (
    <section className="workshop-code surface" aria-label="The code">
      <header>
        <h2>Your protocol</h2>
        <p className="hint" id="editor-keys">
          Tab indents. To leave, press Esc and then Tab.
        </p>
        <FileMenu opened={opened} code={code} />
      </header>
      <CodeEditor
        label="Your protocol"
        describedBy="editor-keys"
        {...{ code, marks, onRun, onCursor }}
        scrollTo={debug.target ? place(debug.target.line) : judgement && line}
        scrollKey={debug.target ?? (judgement && line)}
        onChange={(typed) => typeCode(opened.draftKey, typed)}
      />
      {note && (
        <p className="workshop-note" data-look={look}>
          {line !== null && <b>{label}</b>} <Prose text={note} />{' '}
          {origin && (
            <LinkButton onClick={() => debug.follow({ ...origin, line })}>Show this step</LinkButton>
          )}
        </p>
      )}
      {step && step.calls.length > 1 && <CallPicker step={step} debug={debug} />}
      <LineSteps {...props} />
      <StartChoice {...{ opened, code, onRun }} />
      <DraftOffer opened={opened} />
    </section>
  );
}

/** The editor shows one call at a time, because the values of several would share the same lines. */
function CallPicker({ step, debug }: { readonly step: ShownStep; readonly debug: RunDebugger }): ReactNode {
  const id = useId();
  const options: (readonly [CallChoice, string])[] = [
    ...nameCalls(step).entries(),
    ['all', `all ${step.calls.length} calls of this step`],
  ];
  function choose(call: CallChoice): void {
    const firstLine = call === 'all' ? debug.target?.line : step.calls[call]?.lines[0];
    debug.showLine(firstLine ?? 1, call);
  }
  return (
    <p className="workshop-note workshop-calls flex-line">
      <label htmlFor={id}>Show the values of</label>
      <Select id={id} value={debug.call} options={options} onChange={choose} />
    </p>
  );
}

/** The steps in which the chosen line ran, each with the line's last result. */
function LineSteps({ debug, line, place, found }: CodePaneProps): ReactNode {
  const { recording, isStepping } = debug;
  if (recording === null) return null;
  const count = found.length === 0 ? 'no step of this recording.' : `${formatCount(found.length, 'step')}:`;
  return (
    <Toolbar.Root className="workshop-note workshop-moments flex-line" aria-label="When the line ran">
      <p className="muted">
        {line === null ? 'Click a line to see when it ran.' : `Line ${place(line)} ran in ${count}`}
      </p>
      {found.map((step) => {
        const result = listResults(step, line ?? 0, recording.values).at(-1);
        return (
          <Toolbar.Button
            className="button"
            key={step.event}
            title={withoutMarks(step.cause)}
            aria-current={isStepping && step === debug.step}
            onClick={() => debug.follow({ ...step, line })}
          >
            Step {recording.steps.indexOf(step) + 1}, R{step.replica}
            {result && (
              <span className="code-result" data-true={result.isTrue}>
                {result.text}
              </span>
            )}
          </Toolbar.Button>
        );
      })}
    </Toolbar.Root>
  );
}

const TYPING_PAUSE_MS = 1_500;

/** Compiles the code when the typing pauses. That runs none of it. */
function useCompileMistake(code: string): StageJudgement | null {
  const [found, setFound] = useState<{ code: string; mistake: StageJudgement } | null>(null);
  useEffect(() => {
    const timer = setTimeout(async () => {
      // The next attack reports a compiler that does not load.
      const compiled = await compileDraft(code).catch(() => null);
      if (compiled && 'mistake' in compiled) setFound({ code, mistake: compiled.mistake });
    }, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [code]);
  return found?.code === code ? found.mistake : null;
}

/** Until the first edit, the learner can change between their own code of the stage before and ours. */
function StartChoice({ opened, code, onRun }: Pick<CodePaneProps, 'opened' | 'code' | 'onRun'>) {
  const { stage, draftKey, start, source } = opened;
  const before = stageBefore(stage);
  const own = useDrafts((drafts) => before && drafts[before.id]?.passed);
  if (source !== 'built-in' || !own || own === start || ![own, start].includes(code)) return null;
  const isOwn = code === own;
  const swap = () => {
    replaceCode(draftKey, isOwn ? start : own);
    onRun(isOwn ? start : own);
  };
  return (
    <p className="workshop-note">
      This is {isOwn ? 'your' : 'our'} solution to stage {before?.id}.{' '}
      <LinkButton onClick={swap}>Attack {isOwn ? 'ours' : 'yours'} instead</LinkButton>
    </p>
  );
}
