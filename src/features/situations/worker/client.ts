/** Asks the solver in its worker. A search never yields, so it is stopped by ending the worker. */

import { connect } from '../../../session/threads/connect.ts';
import type { PartInquiry, SolverCalls, SolverWatcher } from './serve.ts';

/** A search that is no longer wanted gets this long to finish, because a new worker is slow to start. */
const GRACE_MS = 1000;

type Reply = Awaited<ReturnType<SolverCalls['inquire']>>;
type Connection = ReturnType<typeof connect<SolverCalls>>;

/** Resolves to null if the signal has stopped the search. Rejects if the worker fails. */
type Inquire = (
  inquiry: PartInquiry,
  signal: AbortSignal,
  onProgress: SolverWatcher['onProgress'],
) => Promise<Reply | null>;

/** The inquiries run one after the other, and those that were stopped while they waited are skipped. */
export function createSolverClient(open: (watcher: SolverWatcher) => Connection = openWorker): Inquire {
  let connection: Connection | null = null;
  let report: SolverWatcher['onProgress'] = () => undefined;
  let queue: Promise<unknown> = Promise.resolve();
  const run: Inquire = async (inquiry, signal, onProgress) => {
    if (signal.aborted) return null;
    report = onProgress;
    connection ??= open({ onProgress: (tried) => report(tried) });
    const timeUp = new Promise<null>((resolve) =>
      signal.addEventListener('abort', () => setTimeout(resolve, GRACE_MS, null)),
    );
    let reply: Reply | null = null;
    try {
      reply = await Promise.race([connection.calls.inquire(inquiry), timeUp]);
      return signal.aborted ? null : reply;
    } finally {
      if (reply === null) {
        connection.close();
        connection = null;
      }
    }
  };
  return (...request) => {
    const reply = queue.then(() => run(...request));
    queue = reply.catch(() => null);
    return reply;
  };
}

function openWorker(watcher: SolverWatcher): Connection {
  return connect<SolverCalls>({
    name: 'the search',
    startWorker: () => new Worker(new URL('./situation.worker.ts', import.meta.url), { type: 'module' }),
    loadHere: async () => (await import('./serve.ts')).serveSolver,
    callbacks: watcher,
  });
}
