/**
 * A block has room to name one request. This chooses the one that matters: in an abandoned block, the one
 * that is set back furthest, and elsewhere one that was refused or has returned.
 */
import type { Digest } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Request } from '../../../core/kernel/message.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import type { NotableRequest } from '../../frames/board.ts';
import type { BlockRequest } from '../../frames/requests.ts';
import { listRefused } from '../refusals.ts';
import { listInBlock } from '../requests/in-block.ts';
import { labelRequest } from '../requests/label.ts';
import type { BoardSource } from '../source.ts';
import type { Merged } from './merged.ts';
import { type BlockFate, withNonBreakingSpaces } from './payments.ts';

/** By block. Most blocks have none. */
export function findNotableRequests(
  merged: readonly Merged[],
  fates: ReadonlyMap<Digest, BlockFate>,
  leftBehind: ReadonlySet<Digest> | undefined,
  source: BoardSource,
): ReadonlyMap<Digest, NotableRequest> {
  const isAbandoned = (id: Digest): boolean => Boolean(leftBehind?.has(id) || fates.get(id)?.undoneBy);
  const copies = merged.flatMap(({ node: { id, place, requests = [] } }) =>
    requests.map((request) => ({ id, place, name: requestName(request) })),
  );
  const byRequest = groupBy(copies, ({ name }) => name);
  const blocksWith = (request: Request) => byRequest.get(requestName(request)) ?? [];

  const findSetBack = (requests: readonly Request[]): BlockRequest | undefined => {
    const nextPlace = (request: Request): number =>
      blocksWith(request).find(({ id }) => !isAbandoned(id))?.place ?? Number.MAX_SAFE_INTEGER;
    const [furthest] = requests.toSorted((a, b) => nextPlace(b) - nextPlace(a));
    return furthest && furthest !== requests[0] ? labelRequest(source, furthest) : undefined;
  };
  const countRefused = (id: Digest): number => {
    const executed = fates.get(id)?.executed;
    return executed ? listRefused(source, executed).length : 0;
  };
  const findMarked = (id: Digest, requests: readonly Request[]): BlockRequest | undefined => {
    const hasRepeat = requests.some((request) => blocksWith(request)[0]?.id !== id);
    // Reading the history of each request is too dear for all blocks of every frame.
    if (countRefused(id) === 0 && !hasRepeat) return undefined;
    const listed = listInBlock(source, id, requests);
    return listed.find(({ refusal }) => refusal) ?? listed.find(({ returnedFrom }) => returnedFrom);
  };

  const notable = new Map<Digest, NotableRequest>();
  for (const { id, requests = [] } of merged.map(({ node }) => node)) {
    const request = isAbandoned(id) ? findSetBack(requests) : findMarked(id, requests);
    if (request === undefined) continue;
    const { words, refusal, returnedFrom } = request;
    notable.set(id, {
      words: withNonBreakingSpaces(words),
      refused: refusal ? countRefused(id) : 0,
      others: requests.length - 1,
      ...(returnedFrom && { returnedFrom: withNonBreakingSpaces(returnedFrom) }),
    });
  }
  return notable;
}
