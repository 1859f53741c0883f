/**
 * CLIENT_SOUND: a client accepts only the result that its request gave in the decided order. The true results
 * come from the reference execution (world/reference-log.ts), and are compared whichever comes first. A
 * result that no honest replica has decided yet must follow from the log of a replica that executed the
 * request. If only liars sent it, an honest replica must execute the request before it passes their slot,
 * unless it restores a snapshot. Otherwise the request must be decided before the client's next one.
 */
import { clientNumber, type ReplicaId, type Slot } from '../../kernel/ids.ts';
import { copyOwned, type IntMap, lookUp, type Owner, withEntry } from '../../kernel/maps/int-map.ts';
import type { Reply } from '../../kernel/message.ts';
import { isRead } from '../../kernel/reads.ts';
import type { Accepted, ClientEvent, ReplicaEvent } from '../../kernel/trace.ts';
import { sign } from '../event-flags.ts';
import type { RequestResult } from '../world/results.ts';
import type { TraceWorld } from '../world/trace-world.ts';
import { alwaysProperty, type PropertyFinding, type SafetyRule, type SharedProperty } from './shared.ts';
import { outcomeWords, type SentRequest, toldWords } from './words.ts';

interface Memory {
  owner: Owner;
  /** By client number and timestamp: what the client accepted. */
  accepted: IntMap<IntMap<Accepted>> | undefined;
  /** Accepted results of requests that no honest replica has decided yet. Immutable. */
  owed: readonly OwedResult[];
  /** By replica: the slot of the last snapshot that it restored. Immutable. */
  restored: Readonly<Record<ReplicaId, Slot>>;
}

interface OwedResult {
  readonly request: SentRequest;
  readonly accepted: Accepted;
  /** If only liars sent the result: the slot in which they executed the request. */
  readonly slot?: Slot;
}

/** @param judgesStaleReads false if the protocol has a verdict of its own for them */
export function clientSound(judgesStaleReads: boolean): SharedProperty {
  const rule: SafetyRule<Memory> = {
    id: 'client-sound',
    wants: sign.client | sign.decided | sign.moved,
    promise: 'Every result that a client accepted is the one that the decided order gave.',
    copy: copyOwned,
    judge(memory, event, world) {
      if (event.kind === 'client')
        return accept(memory, event, world) ?? (judgesStaleReads ? world.wrongRead : null);
      return event.kind === 'replica' && !world.hasLied(event.replica) ? execute(memory, event, world) : null;
    },
  };
  return alwaysProperty(rule, { owner: {}, accepted: undefined, owed: [], restored: {} });
}

function accept(memory: Memory, { client, action }: ClientEvent, world: TraceWorld): PropertyFinding | null {
  if (action.kind !== 'received' || action.accepted === null) return null;
  const { timestamp } = action.envelope.message as Reply; // a client accepts well-formed replies only
  const { accepted } = action;
  const number = clientNumber(client);
  const own = withEntry(lookUp(memory.accepted, number), timestamp, accepted, memory.owner);
  memory.accepted = withEntry(memory.accepted, number, own, memory.owner);
  const known = world.resultsOf(client, timestamp);
  const source = known.find(({ receipt }) => receipt === accepted.result);
  const other = known.find(({ sound, receipt }) => sound && receipt !== accepted.result);
  const truth = other ?? (source === undefined ? known.at(-1) : undefined);
  if (truth !== undefined) return contradiction(truth, accepted, world);
  if (known.some(({ sound }) => sound)) return null;
  const owed = { request: { client, timestamp, operation: world.lastOperation(client) }, accepted };
  const isFromLiars = accepted.voters.every(world.hasLied);
  if (isFromLiars && source === undefined) return unfounded(owed, 'no replica has executed it', world);
  // A read changes nothing, so it need not enter the log.
  if (isRead(owed.request.operation) && !source?.final) return null;
  if (isFromLiars && source) memory.owed = [...memory.owed, { ...owed, slot: source.slot }];
  else if (!source?.final) memory.owed = [...memory.owed, owed];
  return null;
}

function execute(
  memory: Memory,
  { replica, applied }: ReplicaEvent,
  world: TraceWorld,
): PropertyFinding | null {
  for (const result of world.results) {
    const { client, timestamp } = result.request;
    const accepted = lookUp(lookUp(memory.accepted, clientNumber(client)), timestamp);
    if (accepted && accepted.result !== result.receipt) return contradiction(result, accepted, world);
  }
  const snapshot = applied.findLast(({ cause }) => cause === 'restore');
  if (snapshot !== undefined) memory.restored = { ...memory.restored, [replica]: snapshot.slot };
  if (memory.owed.length === 0) return null;
  const { [replica]: restored = 0 } = memory.restored;
  memory.owed = memory.owed.filter(
    ({ request }) => !world.resultsOf(request.client, request.timestamp).some(({ sound }) => sound),
  );
  for (const owed of memory.owed) {
    const { slot, request } = owed;
    if (slot === undefined && isOvertaken(request, world))
      return unfounded(owed, `R${replica} has skipped it and executed a later one`, world);
    if (slot !== undefined && restored < slot && slot <= world.executedSlot(replica))
      return unfounded(owed, `R${replica} is past slot ${slot} without it`, world);
  }
  return null;
}

/** Replicas execute only the newest request of a client, so an overtaken one is lost for good. */
function isOvertaken({ client, timestamp }: SentRequest, world: TraceWorld): boolean {
  if (world.resultsOf(client, timestamp).some(({ final }) => final)) return false;
  return world.results.some(({ request }) => request.client === client && request.timestamp > timestamp);
}

function unfounded({ request, accepted }: OwedResult, fact: string, world: TraceWorld): PropertyFinding {
  const because = `${toldWords(world.application, request, accepted)}, but ${fact}.`;
  return { replicas: accepted.voters, because };
}

function contradiction(
  { request, receipt, replica }: RequestResult,
  accepted: Accepted,
  { application }: TraceWorld,
): PropertyFinding {
  const truth = outcomeWords(application, request, receipt) ?? 'has another result';
  const detail =
    truth === outcomeWords(application, request, accepted.result) ? ' with a different receipt' : '';
  const told = toldWords(application, request, accepted);
  return {
    replicas: [replica],
    because: `${told}, but according to R${replica}'s log it ${truth}${detail}.`,
  };
}
