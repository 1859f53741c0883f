/** The proposals that a leader can make from the requests that it holds, even from executed ones. */
import type { Message, Request } from '../../../core/kernel/message.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import { requestsFor } from '../../history/carried-values.ts';
import { valuesInWords } from '../../history/text/values.ts';
import { limits } from '../../limits.ts';
import type { PageRun } from '../../run/page-run.ts';
import type { Draft } from '../draft.ts';
import { tryVersion, type Version } from '../versions.ts';

/** Each request alone, and then the proposal's own request twice. Empty for a message without requests. */
export function listReuses({ assembly }: PageRun, draft: Draft): readonly Version[] {
  const carriedBy = (message: Message): readonly Request[] =>
    requestsFor(assembly.manifest.summary(message).digest, message);
  const [own] = carriedBy(draft.message);
  if (own === undefined) return [];
  const others = [...draft.requests.values()].filter((request) => requestName(request) !== requestName(own));
  const held = [own, ...others.toSorted((a, b) => b.timestamp - a.timestamp)].slice(0, limits.reusedRequests);
  const words = valuesInWords(
    held.map((request) => ({ digest: request.signature, requests: [request] })),
    assembly.application.readOperation,
  );
  const propose = (requests: readonly Request[], text: string): readonly Version[] =>
    tryVersion(draft, { edits: { withRequests: requests.map(requestName) }, text }).filter(
      ({ message }) => carriedBy(message).length === requests.length,
    );
  return [
    ...held.flatMap((request, index) =>
      propose([request], `${words[index]}${draft.hasExecuted(request) ? ' (already executed)' : ''}`),
    ),
    ...propose([own, own], `${words[0]}, twice in one block`),
  ];
}
