/** A thread of a search on the page. The first gets the request, and a helper gets null. */
import { answerRequest } from './answer.ts';
import { createSharedSearch, serveBatches } from './threads.ts';
import type { ReportNews, SearchRequest } from './types.ts';

const report: ReportNews = (news) => self.postMessage(news);

self.addEventListener('message', ({ data, ports }: MessageEvent<SearchRequest | null>) => {
  if (data === null) return ports.forEach(serveBatches);
  answerRequest(data, report, createSharedSearch(ports)).then(
    () => report({ isOver: true }),
    (error: unknown) =>
      report({ problem: error instanceof Error ? error.message : String(error), isOver: true }),
  );
});
