/**
 * The true result of each request, taken from the reference execution and not from replicas. It shows whether
 * a client accepted the right one, and how often the ledger refused.
 */
import { type ClientId, clientNumber, type Hex, type ReplicaId, type Slot } from '../../kernel/ids.ts';
import { type IntMap, lookUp, type Owner, withEntry } from '../../kernel/maps/int-map.ts';
import type { Request } from '../../kernel/message.ts';

export interface RequestResult {
  readonly request: Request;
  readonly receipt: Hex;
  /** The replica whose log gives this result, and the slot. */
  readonly replica: ReplicaId;
  readonly slot: Slot;
  /** False for a tentative execution, and for a read outside the log. */
  readonly final: boolean;
  /** True if it is final and the replica honest. */
  readonly sound: boolean;
}

/** By client number and timestamp: the different results, usually a single one. */
export type RequestResults = IntMap<IntMap<readonly RequestResult[]>> | undefined;

export function resultsOf(
  results: RequestResults,
  client: ClientId,
  timestamp: number,
): readonly RequestResult[] {
  return lookUp(lookUp(results, clientNumber(client)), timestamp) ?? none;
}

/** The table with one more result; the same table if it already has an equal one. */
export function withResult(results: RequestResults, result: RequestResult, owner: Owner): RequestResults {
  const { request, receipt, final, sound } = result;
  const { client, timestamp } = request;
  const number = clientNumber(client);
  const known = resultsOf(results, client, timestamp);
  const isEqual = (other: RequestResult) =>
    other.receipt === receipt && other.final === final && other.sound === sound;
  if (!Number.isSafeInteger(number) || known.some(isEqual)) return results;
  const own = withEntry(lookUp(results, number), timestamp, [...known, result], owner);
  return withEntry(results, number, own, owner);
}

const none: readonly RequestResult[] = [];
