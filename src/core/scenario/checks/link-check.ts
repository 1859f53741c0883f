/** Checks replicas and clients that a file names, and the ends and the delays of a link. */

import { isCount } from '../../kernel/form.ts';
import { clientNumber, type Endpoint, isClient } from '../../kernel/ids.ts';
import { expandLinkEnds } from '../network-links.ts';
import { firstError, type InputError, type JsonPath, valueError } from '../problem.ts';
import type { DelayMs, ScenarioLink } from '../types.ts';

/** How many replicas and clients a scenario has. */
export interface EndpointCounts {
  readonly replicas: number;
  readonly clients: number;
}

export function hasEndpoint({ replicas, clients }: EndpointCounts, end: Endpoint): boolean {
  return isClient(end) ? clientNumber(end) < clients : end < replicas;
}

/** @param seen the replicas that must not occur again. This one is added. */
export function findReplicaError(
  replica: unknown,
  { replicas }: Pick<EndpointCounts, 'replicas'>,
  path: JsonPath,
  seen = new Set<number>(),
): InputError | null {
  if (!isCount(replica) || replica >= replicas)
    return valueError(path, `a replica from 0 to ${replicas - 1}`, replica);
  if (seen.has(replica)) return { path, expected: 'each replica once', found: `${replica} again` };
  seen.add(replica);
  return null;
}

/** The same for each replica of a list. */
export function findReplicasError(
  value: unknown,
  counts: Pick<EndpointCounts, 'replicas'>,
  path: JsonPath,
  seen = new Set<number>(),
): InputError | null {
  if (!Array.isArray(value)) return valueError(path, 'a list of replicas', value);
  return firstError(value, path, (replica) => findReplicaError(replica, counts, [], seen));
}

/** Both ends must exist and differ, and one must be a replica. The path of a fault starts at the link. */
export function findLinkError(
  { from, to }: { readonly from: Endpoint; readonly to: Endpoint },
  counts: EndpointCounts,
): InputError | null {
  const { replicas, clients } = counts;
  const expected = `a replica from 0 to ${replicas - 1} or a client from "c0" to "c${clients - 1}"`;
  if (!hasEndpoint(counts, from)) return valueError(['from'], expected, from);
  if (!hasEndpoint(counts, to)) return valueError(['to'], expected, to);
  if (from === to) return valueError(['to'], 'an end other than from', to);
  if (typeof from === 'number' || typeof to === 'number') return null;
  return valueError(['to'], 'a replica, because clients do not talk to each other', to);
}

/** The same for lists of ends. They must contain at least one link. */
export function findEndsError(link: ScenarioLink, counts: EndpointCounts): InputError | null {
  const pairs = expandLinkEnds(link);
  if (pairs.length === 0) return { path: [], expected: 'two ends that a link can connect', found: 'none' };
  return pairs.reduce<InputError | null>((fault, ends) => fault ?? findLinkError(ends, counts), null);
}

/** `min` must not exceed `max`. */
export function findDelayError({ min, max }: DelayMs, path: JsonPath): InputError | null {
  return min <= max ? null : valueError([...path, 'max'], `at least min, ${min}`, max);
}
