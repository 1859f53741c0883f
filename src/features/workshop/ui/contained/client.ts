/** Compiles and judges a draft. Its code runs without the network and without the page's storage (ADR 12). */
import { countWorkers } from '../../../../explore/page-search/worker-count.ts';
import type { JudgeRequest, StageJudgement } from '../../model/judgement.ts';
import { type JudgeThread, judgeOnThreads } from '../../schedule.ts';
import { type JudgeTask, unjudged } from '../../workers/messages.ts';
import { compileDraft, startCompiler } from './compiler.ts';
import { fetchJudge, openFrame } from './frame.ts';
import { readReports } from './reports.ts';

const NOT_STARTED =
  'The workshop could not start here: check your connection, or open Quorumscope in a tab of its own.';

/** Loads the compiler and the judge. It runs no draft. */
export async function warmUp(): Promise<void> {
  await Promise.all([startCompiler(), fetchJudge()]);
}

/** Every failure is a judgement with the status `mistake`. The result is null if the signal ends the work. */
export async function judgeDraft(
  source: string,
  request: JudgeRequest,
  onProgress: (judgement: StageJudgement) => void,
  signal: AbortSignal,
): Promise<StageJudgement | null> {
  if (signal.aborted) return null;
  const done = new AbortController();
  async function judge(): Promise<StageJudgement> {
    const [compiled, port] = await Promise.all([compileDraft(source), openFrame(done.signal)]);
    if ('mistake' in compiled) return compiled.mistake;
    const toThread = (opened: MessagePort) => createThread(opened, compiled.code, request, done.signal);
    const startHelpers = (budget: number) =>
      Array.from({ length: countWorkers(budget) - 1 }, () => openFrame(done.signal).then(toThread));
    return judgeOnThreads(request, toThread(port), startHelpers, onProgress);
  }
  return new Promise<StageJudgement | null>((resolve) => {
    signal.addEventListener('abort', () => resolve(null), { signal: done.signal });
    judge().then(resolve, () => resolve(unjudged(NOT_STARTED)));
  }).finally(() => done.abort());
}

/** A worker that dies falls silent, and its job then ends with the status `mistake`. */
function createThread(
  port: MessagePort,
  code: string,
  request: JudgeRequest,
  signal: AbortSignal,
): JudgeThread {
  return async (part, onProgress) => {
    port.postMessage({ code, request, part } satisfies JudgeTask);
    const judgement = await readReports(port, onProgress, signal);
    port.onmessage = null;
    // A worker that floods the page must not go on while the earlier parts finish.
    if (judgement.status !== 'passed') port.close();
    return judgement;
  };
}
