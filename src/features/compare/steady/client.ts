/** Measures points in several workers at once. A run never yields, so it is stopped by ending its worker. */
import type { Problem } from '../../../session/open/call.ts';
import { connect } from '../../../session/threads/connect.ts';
import type { Load } from '../model/steady/load.ts';
import type { Point } from '../model/steady/point.ts';
import type { Offer } from './measure.ts';
import type { LoadCalls } from './serve.ts';

export interface Job {
  readonly id: string;
  readonly load: Load;
}

/** Each worker holds all protocols, and a chart has only a few costly points. */
const MOST_WORKERS = 4;

/**
 * Reports the offer, and then each point as it comes. Without a problem, it resolves to null.
 * @param listJobs gets the offer, and returns the jobs in the order in which they should start
 */
export async function measureAll(
  listJobs: (offer: Offer) => readonly Job[],
  onPoint: (point: Point) => void,
  signal: AbortSignal,
): Promise<Problem | null> {
  const count = Math.min(MOST_WORKERS, navigator.hardwareConcurrency || 1);
  // A worker starts with its first call.
  const first = openWorker();
  const workers = [first, ...Array.from({ length: count - 1 }, openWorker)];
  const waiting: Job[] = [];
  const stop = (): void => {
    waiting.length = 0;
    for (const worker of workers) worker.close();
  };
  signal.addEventListener('abort', stop);
  let problem: Problem | null = null;
  const work = async ({ calls }: typeof first): Promise<void> => {
    for (let job = waiting.shift(); job !== undefined && problem === null; job = waiting.shift()) {
      const answer = await calls.measure(job.id, job.load);
      if ('problem' in answer) problem ??= answer;
      else onPoint(answer);
    }
  };
  try {
    const offer = await first.calls.offer();
    if (!signal.aborted) waiting.push(...listJobs(offer));
    await Promise.all(workers.map(work));
    return problem;
  } finally {
    stop();
  }
}

function openWorker() {
  return connect<LoadCalls>({
    name: 'the measurement',
    startWorker: () => new Worker(new URL('./steady.worker.ts', import.meta.url), { type: 'module' }),
    loadHere: async () => (await import('./serve.ts')).serveLoads,
  });
}
