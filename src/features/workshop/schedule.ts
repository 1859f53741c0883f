/**
 * Shares the judging of one draft among threads. The first thread plays the stored attacks, and then all take
 * parts of the search. The earliest part that does not pass gives the answer, so the answer does not depend
 * on the number of threads or on their speed.
 */
import { broken } from '../../core/kernel/assert.ts';
import type { JudgeRequest, StageJudgement } from './model/judgement.ts';
import { parseStage } from './model/parse-stage.ts';
import { describePass } from './model/summaries.ts';

export type OnProgress = (judgement: StageJudgement) => void;

/**
 * Does one job at a time: a part of the search, or the stored attacks for null. The judgement of a part holds
 * only its own check and its own runs.
 */
export type JudgeThread = (part: number | null, onProgress: OnProgress) => Promise<StageJudgement>;

/** @param startHelpers is called when the search begins. A helper that fails to start is left out. */
export async function judgeOnThreads(
  request: JudgeRequest,
  first: JudgeThread,
  startHelpers: (budget: number) => readonly Promise<JudgeThread>[],
  onProgress: OnProgress,
): Promise<StageJudgement> {
  const { parts, ...stored } = await first(null, onProgress);
  if (!parts) return stored;
  const stage = parseStage(request.stage, { isAssigned: true });
  if (!stage.ok) return broken(stage.problem);
  function onRuns(runs: number): void {
    onProgress({ ...stored, status: 'running', summary: 'The search goes on.', runs });
  }
  onRuns(0);
  const helpers = startHelpers(stage.value.budget);
  const searched = await runParts(parts, [Promise.resolve(first), ...helpers], onRuns);
  if (searched.status === 'mistake') return { ...searched, runs: 0 };
  const checks = [...stored.checks.filter(({ kind }) => kind === 'stored'), ...searched.checks];
  if (searched.status !== 'passed') return { ...searched, checks };
  return { ...searched, checks, summary: describePass(stage.value, searched.runs) };
}

/** The judgement of the earliest part that does not pass, or else of the last, with all runs up to there. */
function runParts(
  parts: number,
  threads: readonly Promise<JudgeThread>[],
  onRuns: (runs: number) => void,
): Promise<StageJudgement> {
  const latest = new Array<StageJudgement | undefined>(parts).fill(undefined);
  let next = 0;
  /** The parts after a failure do not count. */
  let end = parts;
  let isOver = false;
  return new Promise((resolve, reject) => {
    function update(part: number, judgement: StageJudgement): void {
      if (isOver) return;
      latest[part] = judgement;
      if (judgement.status === 'failed' || judgement.status === 'mistake') end = Math.min(end, part + 1);
      const counted = latest.slice(0, end);
      const runs = counted.reduce((sum, other) => sum + (other?.runs ?? 0), 0);
      const last = counted.at(-1);
      isOver = counted.every((other) => other !== undefined && other.status !== 'running');
      if (isOver && last) resolve({ ...last, runs });
      else onRuns(runs);
    }
    async function work(thread: JudgeThread): Promise<void> {
      while (next < end) {
        const part = next++;
        update(part, await thread(part, (judgement) => update(part, judgement)));
      }
    }
    for (const thread of threads) thread.then(work, () => undefined).catch(reject);
  });
}
