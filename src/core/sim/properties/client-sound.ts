/**
 * CLIENT_SOUND: a client accepts only the result that its request gave in the decided order. It is violated
 * if the accepted result differs from that of a sound replica, whichever comes first. It is also violated if
 * only liars sent the result, and no replica computed it. If the liars did execute the request, a correct
 * replica must execute it too before it passes their slot. A snapshot that it restores may contain the
 * request.
 */
import { type ClientId, clientNumber, type Hex, type ReplicaId, type Slot } from '../../kernel/ids.ts';
import type { Reply } from '../../kernel/message.ts';
import { isRead } from '../../kernel/reads.ts';
import type { ClientEvent, ReplicaEvent } from '../../kernel/trace.ts';
import { sign } from '../event-flags.ts';
import { copyOwned, type IntMap, lookUp, type Owner, withEntry } from '../world/int-map.ts';
import type { RequestResult } from '../world/results.ts';
import type { TraceWorld } from '../world/trace-world.ts';
import { alwaysProperty, type PropertyFinding, type SafetyRule, type SharedProperty } from './shared.ts';
import { replicaNames, requestName } from './words.ts';

interface Memory {
  owner: Owner;
  /** By client number and timestamp: the result that the client accepted. */
  accepted: IntMap<IntMap<Hex>> | undefined;
  /** Results accepted from liars that executed the request, while no sound replica has. Immutable. */
  owed: readonly OwedResult[];
  /** By replica: the slot of the last snapshot that it restored. Immutable. */
  restored: Readonly<Record<ReplicaId, Slot>>;
}

interface OwedResult {
  readonly client: ClientId;
  readonly timestamp: number;
  readonly voters: readonly ReplicaId[];
  /** The slot in which the liars executed the request. */
  readonly slot: Slot;
}

export function clientSound(): SharedProperty {
  return alwaysProperty(rule, { owner: {}, accepted: undefined, owed: [], restored: {} });
}

const rule: SafetyRule<Memory> = {
  id: 'client-sound',
  wants: sign.client | sign.applied,
  promise: 'Every result that a client accepted is the one that the decided order gave.',
  copy: copyOwned,
  judge(memory, event, world) {
    if (event.kind === 'client') return accept(memory, event, world);
    return event.kind === 'replica' ? execute(memory, event, world) : null;
  },
};

function accept(memory: Memory, { client, action }: ClientEvent, world: TraceWorld): PropertyFinding | null {
  if (action.kind !== 'received' || action.accepted === null) return null;
  const { timestamp } = action.envelope.message as Reply; // a client accepts well-formed replies only
  const { result, voters } = action.accepted;
  const number = clientNumber(client);
  const own = withEntry(lookUp(memory.accepted, number), timestamp, result, memory.owner);
  memory.accepted = withEntry(memory.accepted, number, own, memory.owner);
  const known = world.resultsOf(client, timestamp);
  const sound = known.filter((candidate) => candidate.sound);
  const other = sound.find(({ receipt }) => receipt !== result);
  if (other !== undefined) return contradiction(other, result);
  if (sound.length > 0 || !voters.every((replica) => world.hasLied(replica))) return null;
  const source = known.find(({ receipt }) => receipt === result);
  // A read may be answered without the log, so that no replica executes it.
  if (known.length === 0 && isRead(result)) return null;
  if (source === undefined)
    return liarsWord({ client, timestamp, voters }, 'no honest replica has executed it');
  memory.owed = [...memory.owed, { client, timestamp, voters, slot: source.slot }];
  return null;
}

function execute(memory: Memory, { replica }: ReplicaEvent, world: TraceWorld): PropertyFinding | null {
  for (const result of world.results) {
    const { client, timestamp } = result;
    const accepted = lookUp(lookUp(memory.accepted, clientNumber(client)), timestamp);
    if (accepted !== undefined && accepted !== result.receipt) return contradiction(result, accepted);
  }
  const snapshot = world.applied.findLast(({ cause }) => cause === 'restore');
  if (snapshot !== undefined) memory.restored = { ...memory.restored, [replica]: snapshot.slot };
  if (memory.owed.length === 0) return null;
  const { [replica]: restored = 0 } = memory.restored;
  const executed = world.executedSlot(replica);
  memory.owed = memory.owed.filter(
    ({ client, timestamp }) => !world.resultsOf(client, timestamp).some(({ sound }) => sound),
  );
  const lost = memory.owed.find(({ slot }) => restored < slot && slot <= executed);
  return lost === undefined ? null : liarsWord(lost, `R${replica} is past slot ${lost.slot} without it`);
}

function liarsWord({ client, timestamp, voters }: Omit<OwedResult, 'slot'>, fact: string): PropertyFinding {
  const what = `${client} accepted a result of its request ${timestamp}`;
  const liars = `${replicaNames(voters)} alone, which ${voters.length === 1 ? 'lies' : 'lie'}`;
  return { replicas: voters, because: `${what} from ${liars}; ${fact}.` };
}

function contradiction(
  { client, timestamp, receipt, replica }: RequestResult,
  accepted: Hex,
): PropertyFinding {
  const gave = `${requestName({ client, timestamp })} gave ${excerpt(receipt, accepted)} at R${replica}`;
  return { replicas: [replica], because: `${gave}, the client accepted ${excerpt(accepted, receipt)}.` };
}

/** Eight digits from the first difference on, because receipts often begin alike. */
function excerpt(receipt: Hex, other: Hex): string {
  let from = 0;
  while (from < receipt.length && receipt[from] === other[from]) from++;
  from -= from % 2;
  return `${from > 0 ? '…' : ''}${receipt.slice(from, from + 8)}`;
}
