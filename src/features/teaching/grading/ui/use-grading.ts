/** Reads the dropped files and grades each hand-in by replay. Files and grades stay until the page closes. */

import { useEffect, useMemo, useRef, useState } from 'react';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { nextTask } from '../../../../app/widgets/next-task.ts';
import { refuse } from '../../../../core/scenario/problem.ts';
import type { EngineApi } from '../../../../engine/engine.ts';
import { challenges as builtIn } from '../../../course/challenges/ui/built-in.ts';
import { loadEarlierTexts } from '../../../course/challenges/ui/earlier.ts';
import { isRound } from '../../../practice/model/assigned.ts';
import { type Assignment, challengeFor, type Exercise, inferAssignment } from '../model/assignment.ts';
import type { Graded } from '../model/row.ts';
import type { Submission } from '../model/sources/submission.ts';
import { type Replayer, replaySubmission } from '../service/replay.ts';
import { gradingCalls } from './calls.ts';
import type { DroppedFile } from './drop.ts';
import { hasUnsavedDecisions, type Inputs, NO_INPUTS } from './inputs.ts';

let latestInputs: Promise<Inputs> = Promise.resolve(NO_INPUTS);
const grades = new WeakMap<
  Submission,
  { readonly challenge: Exercise | undefined; readonly result: Graded }
>();

const NOT_READ = 'The files could not be read. Reload the page, and add them again.';
/** The number of files, rows and links to read before yielding to the event loop. */
const READ_BATCH_SIZE = 100;

export type ChangeInputs = (next: (before: Inputs) => Inputs | Promise<Inputs>) => void;

export interface GradingProgress {
  readonly task: 'reading' | 'replaying' | 'stopped';
  readonly done: number;
  /** Stops, or goes on after a stop. */
  toggle(): void;
}

export function useGrading() {
  const { engine } = usePage();
  const [inputs, setInputs] = useState(NO_INPUTS);
  const [read, setRead] = useState<number | null>(null);
  const isReading = useRef(false);
  const { found, assignment: given, assigned } = inputs;
  const mayInfer = inputs.list !== null || assigned !== undefined;
  const assignment = useMemo(
    () => (mayInfer ? inferAssignment(given, found, assigned) : given),
    [mayInfer, given, found, assigned],
  );
  const { all, progress, goOn: resume } = useReplays(engine, found, assignment);
  useEffect(() => void latestInputs.then(setInputs), []);
  /** Changes are queued, so that files dropped during another change are not lost. */
  const change: ChangeInputs = (next) => {
    latestInputs = latestInputs.then(async (before) =>
      Promise.resolve(next(before)).catch(() => ({ ...before, problems: [NOT_READ] })),
    );
    void latestInputs.then(guardDecisions);
    void latestInputs.then(setInputs);
  };
  const onRead = async (count: number): Promise<boolean> => {
    if (count % READ_BATCH_SIZE === 0) {
      setRead(count);
      await nextTask();
    }
    return isReading.current;
  };
  const add = (files: readonly DroppedFile[] | Promise<readonly DroppedFile[]>): void =>
    change(async (before) => {
      isReading.current = true;
      setRead(0);
      resume();
      try {
        const { withFiles } = await import('./add-files.ts');
        return await withFiles(before, await files, engine, onRead);
      } finally {
        setRead(null);
      }
    });
  const stopReading = (): void => {
    isReading.current = false;
  };
  const reading: GradingProgress | null =
    read === null ? null : { task: 'reading', done: read, toggle: stopReading };
  return { inputs, assignment, all, progress: reading ?? progress, add, change };
}

/** The inputs outlast this screen, so the question is also asked if the user leaves from another one. */
function guardDecisions(inputs: Inputs): void {
  if (hasUnsavedDecisions(inputs)) addEventListener('beforeunload', askBeforeLeaving);
  else removeEventListener('beforeunload', askBeforeLeaving);
}

function askBeforeLeaving(event: Event): void {
  event.preventDefault();
}

type Replayed = Pick<Inputs, 'found' | 'assignment'> & { readonly all: readonly Graded[] };

/** `all` is null until every hand-in is replayed, so tables and exports never show partial results. */
function useReplays(engine: EngineApi, found: readonly Submission[], assignment: Assignment) {
  const [done, setDone] = useState(0);
  const [isStopped, setStopped] = useState(false);
  const [result, setResult] = useState<Replayed | null>(null);
  useEffect(() => {
    let isCurrent = !isStopped;
    void (async () => {
      const all: Graded[] = [];
      for (const item of found) {
        if (!isCurrent) return;
        setDone(all.length);
        all.push(await gradeHandIn(engine, item, assignment));
      }
      if (isCurrent) setResult({ found, assignment, all });
    })();
    return () => {
      isCurrent = false;
    };
  }, [engine, found, assignment, isStopped]);
  const all = result?.found === found && result.assignment === assignment ? result.all : null;
  const task = isStopped ? 'stopped' : 'replaying';
  const progress: GradingProgress | null =
    all === null && found.length > 0 ? { task, done, toggle: () => setStopped(!isStopped) } : null;
  return { all, progress, goOn: () => setStopped(false) };
}

async function gradeHandIn(engine: EngineApi, found: Submission, assignment: Assignment): Promise<Graded> {
  const { file } = found;
  const challenge = file.ok ? challengeFor(file.value, assignment) : undefined;
  const known = grades.get(found);
  if (known !== undefined && known.challenge === challenge) return known.result;
  const judge: Replayer['judge'] = (handIn, exercise) =>
    gradingCalls(engine).gradeHandIn(
      handIn,
      exercise && (isRound(exercise) ? exercise : { id: exercise.id, text: exercise.text }),
    );
  const failure = { challenge, grade: refuse('expected a replay, found that the page could not run it') };
  const replayed = file.ok
    ? await replaySubmission(file.value, challenge, { judge, loadEarlierTexts, builtIn }).catch(() => failure)
    : { challenge, grade: file };
  const result = { ...found, ...replayed };
  grades.set(found, { challenge, result });
  return result;
}
