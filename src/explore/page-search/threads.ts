/**
 * Spreads a search of the page over its workers. The first worker hands out the batches, and makes some
 * itself. Each of the others is a helper, which it reaches through a port.
 */
import { reloadCustomProtocol } from '../../assembly/known.ts';
import { type BatchResult, runBatch } from '../attack/driver/batch.ts';
import type { SearchBatch } from '../attack/driver/plan.ts';
import { limits } from '../attack/limits.ts';
import { type Runner, search } from '../attack/search.ts';
import type { SearchTotals } from '../attack/text/progress.ts';

/** A job ends the one before it. One without a batch does nothing else. */
interface HelperJob {
  readonly id: number;
  readonly batch: SearchBatch | null;
}

type JobNews =
  { readonly tally: SearchTotals } | { readonly result: BatchResult } | { readonly error: unknown };

interface StoppableRunner extends Runner {
  /** Abandons the current batch. */
  stop(): void;
}

/** The result makes one search at a time. */
export function createSharedSearch(ports: readonly MessagePort[]): typeof search {
  const own = createOwnRunner();
  const helpers = ports.map(connectHelper);
  return async (question, onProgress) => {
    // A thread's share does not depend on the number of cores, because it can decide what a batch sees.
    const memory = question.method === 'exhaustive' ? question.memory : limits.longWorkerMb;
    try {
      return await search({ ...question, memory }, onProgress, { runners: [own], helpers });
    } finally {
      own.stop();
      for (const helper of helpers) void helper.then((runner) => runner.stop());
      // This thread shortens the attack next, and its last batch depends on the number of helpers.
      reloadCustomProtocol();
    }
  };
}

/** Makes this thread a helper. */
export function serveBatches(port: MessagePort): void {
  const runner = createOwnRunner();
  port.onmessage = ({ data: { id, batch } }: MessageEvent<HelperJob>) => {
    const send = (news: JobNews): void => port.postMessage({ id, ...news });
    runner.stop();
    if (batch === null) return;
    runner
      .run(batch, (tally) => send({ tally }))
      .then((result) => result && send({ result }))
      .catch((error: unknown) => send({ error }));
  };
  port.postMessage('ready');
}

async function connectHelper(port: MessagePort): Promise<StoppableRunner> {
  await new Promise((resolve) => {
    port.onmessage = resolve;
  });
  let id = 0;
  const send = (batch: SearchBatch | null): void => port.postMessage({ id: ++id, batch } satisfies HelperJob);
  const run: Runner['run'] = (batch, onProgress) =>
    new Promise((resolve, reject) => {
      port.onmessage = ({ data }: MessageEvent<JobNews & Pick<HelperJob, 'id'>>) => {
        if (data.id !== id) return;
        if ('tally' in data) onProgress(data.tally);
        else if ('result' in data) resolve(data.result);
        else reject(data.error);
      };
      send(batch);
    });
  return { place: 'here', run, stop: () => send(null) };
}

function createOwnRunner(): StoppableRunner {
  let current = new AbortController();
  const run: Runner['run'] = (batch, onProgress) => {
    current = new AbortController();
    const { signal } = current;
    return runBatch(batch, async (tally) => {
      onProgress(tally);
      await readMessages();
      signal.throwIfAborted();
    });
  };
  return { place: 'here', run, stop: () => current.abort() };
}

/** Lets the waiting messages in. A timer would do that too, but browsers delay it. */
function readMessages(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
}
