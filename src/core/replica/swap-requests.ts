/**
 * The edit `withRequests`. A lie kit offers each waiting request once. A liar also holds executed requests,
 * and those that its lie keeps aside, as in a twin's second copy. This edit can use and repeat all of them.
 */
import { isRecord, isRequest, requestDigest } from '../kernel/crypto/signed.ts';
import type { LieEdits, LieKit, LieRefusal, LieTurn } from '../kernel/lie.ts';
import type { Message, Request } from '../kernel/message.ts';
import { shown } from './lie-kit.ts';
import { collectSeen, findRequests, requestName } from './say/seen.ts';

/** What a liar has when it signs. Its requests may be anywhere in the state, the memory or the input. */
type Signer = Pick<LieTurn, 'state' | 'memory' | 'ctx'> & Partial<Pick<LieTurn, 'input'>>;

/** The message with `withRequests` and the edits of the lie kit, signed again. */
export function alterMessage(
  kit: LieKit | undefined,
  message: Message,
  { withRequests, ...edits }: LieEdits,
  { state, memory, input, ctx }: Signer,
): Message | LieRefusal {
  const draft =
    withRequests === undefined ? message : swapRequests(message, withRequests, [state, memory, input]);
  if ('refused' in draft) return draft;
  return kit?.alter(draft, edits, state, ctx) ?? { refused: `${message.type}: this protocol has no lies` };
}

/**
 * Puts the named requests in place of those of the message's value: a block's list, or else the last request
 * that the message carries. The result is not signed yet.
 * @param memory everything that the liar holds
 */
function swapRequests(message: Message, names: unknown, memory: object): Message | LieRefusal {
  const held = findRequests(collectSeen([memory]));
  const wanted: readonly unknown[] = Array.isArray(names) ? names : [names];
  const requests: Request[] = [];
  for (const name of wanted) {
    const request = held.find((candidate) => requestName(candidate) === name);
    if (request === undefined) {
      return { refused: `withRequests: expected a request that the liar holds, found ${shown(name)}` };
    }
    requests.push(request);
  }
  const next = requests.at(-1);
  if (next === undefined) return { refused: 'withRequests: expected at least one request, found none' };
  const old = Object.values(message).flatMap(listRequests).at(-1);
  if (old === undefined) {
    return { refused: `withRequests: expected a message that carries a request, found ${message.type}` };
  }
  const oldDigest = requestDigest(old);
  const swap = (part: unknown): unknown => {
    if (part === old) return next;
    if (part === oldDigest) return requestDigest(next);
    if (Array.isArray(part)) return part.includes(old) ? requests : part.map(swap);
    return isUnsigned(part) ? swapFields(part) : part;
  };
  const swapFields = (record: object): object =>
    Object.fromEntries(Object.entries(record).map(([field, part]) => [field, swap(part)]));
  return { ...message, ...swapFields(message) };
}

function listRequests(part: unknown): readonly Request[] {
  if (isRequest(part)) return [part];
  return Array.isArray(part) || isUnsigned(part) ? Object.values(part).flatMap(listRequests) : [];
}

/** A signed part, such as a vote in a certificate, must stay as it is. */
function isUnsigned(part: unknown): part is object {
  return isRecord(part) && !('signature' in part);
}
