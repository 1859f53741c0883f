/** Runs a search in workers of its own, and cancels it by ending them. */
import { limits } from '../attack/limits.ts';
import { mergeReached } from '../covered/reach.ts';
import type { ReportNews, SearchNews, SearchRequest } from './types.ts';
import { countWorkers } from './worker-count.ts';

export const NO_NEWS: SearchNews = {
  exhaustive: null,
  guided: null,
  tried: [],
  reached: mergeReached([]),
  elapsedMs: 0,
  ended: null,
  attack: null,
  covered: null,
  isOver: false,
};

/** Returns the function that cancels the search. What it has found by then stays. */
export function startSearch(request: SearchRequest, onNews: (news: SearchNews) => void): () => void {
  let news = NO_NEWS;
  const workers: Worker[] = [];
  const report: ReportNews = (changes) => {
    if (news.isOver) return;
    news = { ...news, ...changes };
    if (news.isOver) for (const worker of workers) worker.terminate();
    if (news.ended === null && news.elapsedMs >= limits.helperDelayMs)
      for (const { port2 } of channels.splice(0)) startWorker(null, [port2]);
    onNews(news);
  };
  const fail = (): void => report({ problem: 'the browser did not start a worker', isOver: true });
  function startWorker(message: SearchRequest | null, ports: MessagePort[]): void {
    if (news.isOver) return;
    const isFirst = message !== null;
    try {
      const worker = new Worker(new URL('./search.worker.ts', import.meta.url), { type: 'module' });
      workers.push(worker);
      worker.addEventListener('message', ({ data }: MessageEvent<Partial<SearchNews>>) => report(data));
      worker.addEventListener('error', (event) => {
        // An event without a message means that the script did not load. Such a helper never gets a batch.
        if (isFirst || event.message !== undefined) fail();
      });
      worker.postMessage(message, ports);
    } catch {
      if (isFirst) fail();
    }
  }
  // The exhaustive search alone is one batch, which gets all the memory.
  const isOneBatch = 'method' in request && request.method === 'exhaustive';
  const budget = 'budget' in request ? request.budget : limits.usualBudget;
  const threads = isOneBatch ? 1 : countWorkers(budget);
  const channels = Array.from({ length: threads - 1 }, () => new MessageChannel());
  report({});
  startWorker(
    request,
    channels.map(({ port1 }) => port1),
  );
  return () => report({ isOver: true, isCancelled: true });
}
