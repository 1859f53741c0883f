/** Plays a challenge with the seeds of a class, and says for whom it is unfair. */

import { Check, TriangleAlert } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { Button } from '../../../../app/widgets/button.tsx';
import { DropDown } from '../../../../app/widgets/drop-down.tsx';
import { FileButton } from '../../../../app/widgets/fields/file-button.tsx';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { groupDigits, wholeSentence } from '../../../../core/text/names.ts';
import {
  MAX_SEEDS,
  namesToTry,
  SAMPLE_SIZE,
  SEARCH_TRIES,
  type SeedTrial,
  sampleNames,
  seedSummary,
  seedWarnings,
  turnsToCopy,
} from '../../../course/challenges/model/seed-trial.ts';
import type { ClassList } from '../../grading/model/class/class-list.ts';
import { limits, sizeLimit } from '../../grading/model/limits.ts';
import { isWorkbook, readWorkbook } from '../../grading/service/workbook.ts';
import { editorCalls } from './calls.ts';

const LABEL = 'Try the seeds';

interface Progress {
  readonly names: readonly string[];
  readonly trials: readonly SeedTrial[];
  readonly isRunning: boolean;
}

/** @param text a challenge without mistakes. Give it as the key too, so that a change ends the trial. */
export function TrySeeds({ text }: { readonly text: string }) {
  const { progress, problem, start, stop } = useTrial(text);
  return (
    <DropDown button={{ label: LABEL, face: LABEL }} label={LABEL} look="" className="write-seeds box">
      <p>
        Each student’s name or id selects a different run. Check that every run has a solution, and that none
        is solved without a move. The class list stays on this machine.
      </p>
      {progress?.isRunning ? (
        <div className="actions">
          <progress
            className="flex-fill"
            aria-label="Seeds tried"
            value={progress.trials.length}
            max={progress.names.length}
          />
          {groupDigits(progress.trials.length)} of {groupDigits(progress.names.length)}
          <Button onClick={stop}>Stop</Button>
        </div>
      ) : (
        <div className="actions">
          <FileButton
            label="Choose a class list"
            look="primary"
            aria-label="Class list"
            onPick={(file) => readNames(file).then(start)}
          />
          <Button onClick={() => start(accept(sampleNames()))}>Try {SAMPLE_SIZE} example names</Button>
        </div>
      )}
      <Alert text={problem && wholeSentence(problem)} />
      {progress !== null && <Outcome {...progress} />}
    </DropDown>
  );
}

function Outcome({ names, trials, isRunning }: Progress) {
  // The first few seeds often have the same solution by chance.
  const warnings = seedWarnings(trials, SEARCH_TRIES).filter(
    ({ kind }) => !isRunning || kind !== 'same for all',
  );
  const isWhole = trials.length === names.length;
  return (
    <div className="write-findings" role="status" aria-busy={isRunning}>
      {warnings.map(({ kind, text }) => (
        <p key={kind} data-finding={kind}>
          <TriangleAlert size={18} role="img" aria-label="Warning:" /> <span>{text}</span>
        </p>
      ))}
      {!isRunning && (
        <p>
          {isWhole && warnings.length === 0 && <Check size={18} />}
          <span>
            {!isWhole &&
              `Stopped after ${groupDigits(trials.length)} of ${groupDigits(names.length)} seeds. `}
            {seedSummary(trials)}
          </span>
        </p>
      )}
    </div>
  );
}

function useTrial(text: string) {
  const { engine } = usePage();
  const [progress, setProgress] = useState<Progress | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const running = useRef(new AbortController());
  const stop = () => running.current.abort();
  useEffect(() => () => running.current.abort(), []);
  const start = async (read: Checked<readonly string[]>) => {
    setProblem(read.ok ? null : read.problem);
    if (!read.ok) return;
    running.current = new AbortController();
    const [{ signal }, names] = [running.current, read.value];
    let trials: readonly SeedTrial[] = [];
    try {
      for (const name of names) {
        if (signal.aborted) break;
        setProgress({ names, trials, isRunning: true });
        trials = [...trials, await editorCalls(engine).trySeed(text, name, turnsToCopy(trials))];
      }
      setProgress({ names, trials, isRunning: false });
    } catch {
      setProgress(null);
      setProblem('the page could not play a seed, so reload it');
    }
  };
  return { progress, problem, start, stop };
}

async function readNames(file: File): Promise<Checked<readonly string[]>> {
  const list = await readClassListFile(file).catch(() =>
    refuse('expected a class list, found a file that cannot be read'),
  );
  if (!list.ok) return refuse(`${list.problem}, in ${file.name}`);
  const names = namesToTry(list.value.students);
  if (names.length <= MAX_SEEDS) return accept(names);
  return refuse(
    `expected at most ${groupDigits(MAX_SEEDS)} names and ids, ` +
      `found ${groupDigits(names.length)}, in ${file.name}`,
  );
}

async function readClassListFile(file: File): Promise<Checked<ClassList>> {
  if (file.size > limits.tableBytes) return refuse(sizeLimit('a table', limits.tableBytes).problem);
  const { readClassList } = await import('../../grading/model/class/class-list.ts');
  const bytes = new Uint8Array(await file.arrayBuffer());
  const content = isWorkbook(bytes) ? await readWorkbook(bytes) : accept(bytes);
  return content.ok ? readClassList(content.value) : content;
}
