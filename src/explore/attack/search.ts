/**
 * The driver of the search for an attack: threads take its batches until one finds an attack, or none is
 * left.
 */

import { type BatchResult, runBatch } from './driver/batch.ts';
import { BatchScheduler, type Job, type JobLocation } from './driver/order.ts';
import type { SearchBatch } from './driver/plan.ts';
import type { ViolatingRun } from './harness.ts';
import { countRuns, type SearchProgress, type SearchQuestion, type SearchTotals } from './text/progress.ts';
import type { Attack } from './types.ts';

export interface FoundAttack extends ViolatingRun, Pick<Attack, 'method'>, Pick<SearchBatch, 'isSimple'> {
  /** The smallest cluster that was asked about. Shrinking the attack does not go below it. */
  readonly fewestReplicas?: number;
  /** True: shrinking removes only commands, and never an option or a bug. */
  readonly keepsScenario?: boolean;
}

/** A thread that does one batch at a time. */
export interface Runner {
  readonly place: JobLocation;
  /** Resolves to null if it can do no more batches. */
  run(batch: SearchBatch, onProgress: (tally: SearchTotals) => void): Promise<BatchResult | null>;
}

export interface SearchOptions {
  /** Without it, this thread does all batches. */
  readonly runners?: readonly Runner[];
  /** Each joins the other runners when it is ready. The search does not wait for that. */
  readonly helpers?: readonly Promise<Runner>[];
  /** Resolves at the limit of time. It ends the wait for a runner that is in the middle of a run. */
  readonly timeUp?: Promise<void>;
  /** A clock in milliseconds. */
  readonly now?: () => number;
}

/** Reports its progress now and then, and at its end. The question's memory is that of one thread. */
export async function search(
  question: SearchQuestion,
  onProgress: (progress: SearchProgress) => void,
  { runners, helpers = [], timeUp, now = () => performance.now() }: SearchOptions = {},
): Promise<FoundAttack | null> {
  const started = now();
  const order = new BatchScheduler(question);
  const secondsLeft = () => question.seconds - (now() - started) / 1000;
  let isOver = false;
  function report(ended: SearchProgress['ended']): void {
    const { tally } = order;
    const isGuided = question.method === 'both' || question.method === 'guided';
    const guided = isGuided ? { runs: countRuns(tally, 'guided') } : null;
    if (!isOver) onProgress({ ...tally, guided, elapsedMs: Math.round(now() - started), ended });
  }
  const all = runners ?? [{ place: 'here', run: (batch, on) => runBatch(batch, on, now) }];
  await new Promise<void>((end) => {
    const idle = new Set(all);
    async function work(runner: Runner, job: Job): Promise<void> {
      const batch = { ...job.batch, seconds: Math.min(job.batch.seconds, secondsLeft()) };
      const onTally = (tally: SearchTotals): void => {
        if (job.end === null) job.tally = tally;
        report(null);
      };
      const result = await runner.run(batch, onTally).catch((error: unknown) => ({ error }));
      if (result !== null) order.finish(job, result);
      else if (job.end === null && job.takenBy === runner.place) job.takenBy = null;
      if (result !== null) idle.add(runner);
      handOut();
    }
    function handOut(): void {
      const isDone = isOver || order.isOver || secondsLeft() <= 0;
      if (isDone) end();
      for (const runner of isDone ? [] : [...idle]) {
        const job = order.take(runner.place);
        if (job !== null && idle.delete(runner)) void work(runner, job);
      }
    }
    function join(runner: Runner): void {
      idle.add(runner);
      handOut();
    }
    for (const helper of helpers) void helper.then(join);
    void timeUp?.then(end);
    handOut();
  });
  const { found, ended } = mergeOutcomes(order);
  report(ended);
  isOver = true;
  return (
    found && { ...found, fewestReplicas: question.replicas, ...(question.own && { keepsScenario: true }) }
  );
}

/** Throws the error of a batch. An attack in a later batch is worth more than a limit in an earlier one. */
function mergeOutcomes(order: BatchScheduler): {
  readonly found: FoundAttack | null;
  readonly ended: SearchProgress['ended'];
} {
  let cut: BatchResult['cut'] = order.isOver ? null : 'time';
  for (const { batch, end } of order.deciding) {
    if (end !== null && 'error' in end) throw end.error;
    if (end?.finding)
      return {
        found: { ...end.finding, method: batch.by, ...(batch.isSimple && { isSimple: true }) },
        ended: cut ?? 'attack',
      };
    cut ??= end?.cut ?? null;
  }
  return { found: null, ended: cut ?? (order.wasLate ? 'time' : 'done') };
}
