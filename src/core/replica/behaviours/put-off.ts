/**
 * A leader that waits for a later request, and puts that first. It keeps some requests from its own protocol,
 * and hands them over after the next one. So it breaks no rule, and its state fits what it sends.
 */
import { isRecord, isRequest } from '../../kernel/crypto/signed.ts';
import type { TimeUs } from '../../kernel/ids.ts';
import type { Input } from '../../kernel/input.ts';
import type { Request } from '../../kernel/message.ts';
import { requestName } from '../say/seen.ts';

/** The requests that a choice puts off, by name. */
export interface Postponement {
  readonly at: TimeUs;
  readonly names: readonly string[];
}

/** How far the liar has got with the postponement of this time. */
export interface KeptRequests {
  readonly at: TimeUs;
  /** Null once it has handed them over. */
  readonly requests: readonly Request[] | null;
}

interface PutOffStep {
  /** The protocol's state without the requests. */
  readonly state: unknown;
  readonly kept: KeptRequests;
  /** What the protocol hears in this step, in order. */
  readonly inputs: readonly Input[];
}

/** Null if the wait is over. */
export function putOff(
  { at, names }: Postponement,
  before: KeptRequests | undefined,
  state: unknown,
  input: Input,
): PutOffStep | null {
  const earlier = before?.at === at ? before.requests : [];
  if (earlier === null) return null;
  const isNamed = (request: Request): boolean => names.includes(requestName(request));
  const waiting = listWaiting(state);
  const arrived = input.kind === 'message' && isRequest(input.message) ? [input.message] : [];
  const inOrder = [...earlier, ...waiting.map(({ request }) => request), ...arrived];
  const requests = [...new Map(inOrder.filter(isNamed).map((one) => [requestName(one), one])).values()];
  const others = waiting.filter(({ request }) => !isNamed(request));
  const rest = others.length < waiting.length ? { ...(state as object), waiting: others } : state;
  const heard = arrived.some(isNamed) ? [] : [input];

  // Requests that waited before the named ones are not later ones.
  const first = waiting.findIndex(({ request }) => isNamed(request));
  const isOvertaken =
    (first >= 0 && waiting.slice(first).some(({ request }) => !isNamed(request))) ||
    (requests.length > 0 && arrived.some((request) => !isNamed(request)));
  if (!isOvertaken) return { state: rest, kept: { at, requests }, inputs: heard };
  const handed = requests.map((message): Input => ({ kind: 'message', from: message.client, message }));
  return { state: rest, kept: { at, requests: null }, inputs: [...heard, ...handed] };
}

/** A protocol need not keep waiting requests. */
function listWaiting(state: unknown): readonly { readonly request: Request }[] {
  const waiting = isRecord(state) && Array.isArray(state.waiting) ? state.waiting : [];
  return waiting.every((entry) => isRecord(entry) && isRequest(entry.request)) ? waiting : [];
}
