/**
 * The application's result for each request, taken from the trace and not from replies. Results of sound
 * replicas show whether a client accepted the right one, and how often the ledger refused.
 */
import { type ClientId, clientNumber, type Hex, type ReplicaId, type Slot } from '../../kernel/ids.ts';
import type { ReplicaEvent } from '../../kernel/trace.ts';
import { type IntMap, lookUp, type Owner, withEntry } from './int-map.ts';

export interface RequestResult {
  readonly client: ClientId;
  readonly timestamp: number;
  readonly receipt: Hex;
  /** The replica that executed the request, and the slot. */
  readonly replica: ReplicaId;
  readonly slot: Slot;
  /** True if the replica was correct and its state undamaged. */
  readonly sound: boolean;
}

/** By client number and timestamp: the different results, usually a single one. */
export type RequestResults = IntMap<IntMap<readonly RequestResult[]>> | undefined;

/** The final results of the requests that a replica executed in this event. */
export function listResults(
  { replica, effects, applied }: ReplicaEvent,
  sound: boolean,
): readonly RequestResult[] {
  const found: RequestResult[] = [];
  for (const effect of effects) {
    if (effect.kind !== 'commit') continue;
    const { slot } = effect;
    const done = applied.find((result) => result.cause === 'commit' && result.slot === slot);
    for (const [at, { client, timestamp }] of effect.execute.entries()) {
      const receipt = done?.receipts[at];
      if (receipt !== undefined) found.push({ client, timestamp, receipt, replica, slot, sound });
    }
  }
  return found;
}

export function resultsOf(
  results: RequestResults,
  client: ClientId,
  timestamp: number,
): readonly RequestResult[] {
  return lookUp(lookUp(results, clientNumber(client)), timestamp) ?? none;
}

/** The table with one more result; the same table if it already has an equal one. */
export function withResult(results: RequestResults, result: RequestResult, owner: Owner): RequestResults {
  const { client, timestamp, receipt, sound } = result;
  const number = clientNumber(client);
  const known = resultsOf(results, client, timestamp);
  const isEqual = (other: RequestResult) => other.receipt === receipt && other.sound === sound;
  if (!Number.isSafeInteger(number) || known.some(isEqual)) return results;
  const own = withEntry(lookUp(results, number), timestamp, [...known, result], owner);
  return withEntry(results, number, own, owner);
}

const none: readonly RequestResult[] = [];
