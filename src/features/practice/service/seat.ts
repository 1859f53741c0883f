/**
 * Reads a replica for the tables of any pack. What its state does not store comes from the protocol's
 * manifest, or from the kit's tallies, lists and block trees.
 */
import { weakQuorum } from '../../../core/kernel/cluster.ts';
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Digest, ReplicaId, View } from '../../../core/kernel/ids.ts';
import type { Message, Request } from '../../../core/kernel/message.ts';
import type { DescribeContext } from '../../../core/kernel/present.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import { isPlaced } from '../../../protocols/kit/certified/state.ts';
import {
  type BlockTree,
  blockAt,
  blocksOf,
  type ChainBlock,
  parentOf,
} from '../../../protocols/kit/chain/tree.ts';
import { type Chunked, membersOf } from '../../../protocols/kit/collections/chunked.ts';
import { bySigner, type Tally } from '../../../protocols/kit/votes/tally.ts';
import { distinct } from '../model/pack/parts.ts';
import type { PackPractice } from '../model/pack/practice.ts';
import type { SeatValues } from '../model/paths.ts';
import { extend, withLookups } from '../model/values.ts';

/** A replica before a step. */
export interface SeatContext extends DescribeContext {
  readonly manifest: Manifest;
  readonly state: unknown;
  /** The letter of a value. */
  letter(digest: Digest): string;
}

type BlockId = Pick<ChainBlock, 'view' | 'digest'>;
type DerivedField = (value: never, seat: SeatContext, practice: PackPractice) => unknown;

export function viewOf({ viewField }: PackPractice, { state }: SeatContext): View {
  return Reflect.get(Object(state), viewField.state);
}

function treeOf({ state }: SeatContext): BlockTree<ChainBlock> {
  return (state as { readonly tree: BlockTree<ChainBlock> }).tree;
}

/** If the manifest has no `rotation`, this is the leader that the replica would show in that view. */
function leaderOf(view: View, seat: SeatContext, { viewField }: PackPractice): ReplicaId | null {
  const { manifest, state } = seat;
  const rotation = manifest.rotation?.(seat);
  if (rotation) return rotation.leaderOf(view);
  return manifest.glyph(extend(state, { [viewField.state]: view }), seat).leaders[0] ?? null;
}

/** "b5", and "b5′" for the second block of view 5 that the replica sees. */
function nameBlock({ view, digest }: BlockId, seat: SeatContext): string {
  if (view === 0) return 'genesis';
  const rivals = distinct([...blocksOf(treeOf(seat), view).map((block) => block.digest), digest]);
  return `b${view}${'′'.repeat(rivals.indexOf(digest))}`;
}

/** `Path` in model/pack/tables.ts describes each. */
const derivedFields: Readonly<Record<string, DerivedField>> = {
  isYou: (replica: ReplicaId, { self }) => replica === self,
  leader: leaderOf,
  role: (state: unknown, seat) => seat.manifest.glyph(state, seat).role,
  activeState: (phase: string | object) => (typeof phase === 'string' ? phase : Object.keys(phase)[0]),
  digest: ({ request }: { readonly request?: Request | null }, _, { emptyValue }) =>
    request === null ? emptyValue?.digest : request && requestDigest(request),
  members: (list: Chunked<unknown> | object) => ('chunks' in list ? membersOf(list) : Object.values(list)),
  votes: ({ groups }: Tally<{ readonly replica: ReplicaId }>) =>
    groups.flatMap(({ votes }) => bySigner(votes)),
  block: ({ view, digest }: BlockId, seat) => blockAt(treeOf(seat), view, digest),
  blockName: nameBlock,
  parent: (block: ChainBlock, seat) => parentOf(treeOf(seat), block),
  isPlaced: ({ view, digest }: BlockId, seat) => isPlaced(blockAt(treeOf(seat), view, digest)),
};

/** Every message gets the digest of the value that it speaks for. */
export function readMessage({ manifest }: SeatContext, message: Message): object {
  return 'digest' in message ? message : extend(message, { digest: manifest.summary(message).digest });
}

/** @param input the values of the message or timer that arrives */
function readSeat(practice: PackPractice, seat: SeatContext, input: object): SeatValues {
  const { emptyValue } = practice;
  const { self, replicas, faults, options, state, manifest, letter } = seat;
  const values: SeatValues = {
    self,
    replicas,
    options,
    state,
    quorum: (manifest.cluster.withOptions?.(options.own ?? {}) ?? manifest.cluster).quorum(replicas, faults),
    weakQuorum: weakQuorum(faults),
    nextView: viewOf(practice, seat) + 1,
    empty: emptyValue?.digest,
    nameOf: (digest) => (digest === emptyValue?.digest ? emptyValue.name : letter(digest)),
    derive: (value, name) => derivedFields[name]?.(value as never, seat, practice),
  };
  return withLookups(extend(input, values), practice.lookups);
}

export function readArrival(
  practice: PackPractice,
  seat: SeatContext,
  arrived: Message,
  from?: unknown,
): SeatValues {
  const order = Math.sign(Number(Reflect.get(arrived, practice.viewField.message)) - viewOf(practice, seat));
  const age = ['earlier', 'current', 'later'][order + 1];
  const message = readMessage(seat, arrived);
  return readSeat(practice, seat, extend(message, { message, from, age, timer: null }));
}

export function readMoment(practice: PackPractice, seat: SeatContext, { input }: ReplicaEvent): SeatValues {
  return input.kind === 'message'
    ? readArrival(practice, seat, input.envelope.message, input.envelope.from)
    : readSeat(practice, seat, { type: null, digest: null, ...input });
}
