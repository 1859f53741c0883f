/** Takes blocks into the graph, tells what they decide, and gives the log to the ledger. */

import {
  type Applied,
  commit,
  type Done,
  finish,
  invariant,
  keepEvidence,
  keepWaiting,
  persist,
  type ReplicaId,
  type Request,
  recheck,
  toExecute,
} from '../kit/index.ts';
import { decide } from './decide.ts';
import { blocksBy, findVertex, type Graph, isHidden, layerAt, referenceTo, withBlock } from './graph.ts';
import { type Block, blockDigest, maxBlocks, type Reference, type Round } from './messages.ts';
import { citeDecision, findsTwins } from './reasons.ts';
import { cite } from './rules.ts';
import { chart, committeeOf, type MysticetiState, type Turn } from './state.ts';

/** Two blocks of one author and round are evidence. More are kept only if they are fetched. */
export const maxRivals = 2;

/** Accepts a block, or parks it. Returns why it does neither, unless it knows the block already. */
export function offer(turn: Turn, block: Block, from: ReplicaId): 'third-block' | 'too-many-parked' | null {
  const { graph, parked } = turn.state;
  const { replica: author, round } = block;
  const digest = blockDigest(block);
  const rivals = new Set(blocksBy(graph, author, round).map((vertex) => vertex.digest));
  if (rivals.has(digest)) return null;
  for (const { block: other } of parked)
    if (other.replica === author && other.round === round) rivals.add(blockDigest(other));
  if (rivals.has(digest)) return needsOtherSender(turn.state, block, from) ? park(turn, block, from) : null;
  if (rivals.size >= maxRivals && !allowExtra(turn, block, from)) return 'third-block';
  if (!isWhole(turn.state, block)) return park(turn, block, from);
  accept(turn, block);
  release(turn);
  return null;
}

/**
 * Others may have referenced a block that is one too many here. So each sender may hand over one full answer
 * for every FETCH, and only this replica's timer raises that allowance. The author may hand over just one
 * block, which must be missing: after losing its disk twice, an honest author can build on a third block.
 */
function allowExtra(turn: Turn, block: Block, from: ReplicaId): boolean {
  const { extraBlocks, fetches, parked } = turn.state;
  const used = extraBlocks[from] ?? 0;
  const isAuthor = from === block.replica;
  if (used >= fetches * (isAuthor ? 1 : maxBlocks)) return false;
  const isThis = ({ digest }: Reference): boolean => digest === blockDigest(block);
  if (isAuthor && !parked.some((entry) => entry.block.parents.some(isThis))) return false;
  turn.state = { ...turn.state, extraBlocks: extraBlocks.with(from, used + 1) };
  return true;
}

/** Only a FETCH brings a hidden parent, and the first sender of a parked block may never answer one. */
function needsOtherSender({ graph, parked }: MysticetiState, block: Block, from: ReplicaId): boolean {
  return (
    block.parents.some((parent) => isHidden(parent, graph.newest) && !findVertex(graph, parent)) &&
    !parked.some((entry) => entry.from === from && blockDigest(entry.block) === blockDigest(block))
  );
}

/**
 * The most blocks that wait for a parent. Each sender has room for one full answer, and for a chain through
 * all rounds. It keeps its lowest rounds, and is asked for what they lack.
 */
export function maxParked({ layers }: Graph): number {
  return maxBlocks + layers.length;
}

/**
 * If its sender's room is full, the block of the highest round goes. The lowest ones join the graph first.
 */
function park(turn: Turn, block: Block, from: ReplicaId): 'too-many-parked' | null {
  const { state, ctx } = turn;
  const own = state.parked.filter((entry) => entry.from === from);
  const isFull = own.length >= maxParked(state.graph);
  const dropped = isFull ? own.reduce((a, b) => (b.block.round > a.block.round ? b : a)) : null;
  if (dropped !== null && dropped.block.round <= block.round) return 'too-many-parked';
  const kept = state.parked.filter((entry) => entry !== dropped);
  turn.state = { ...state, parked: [...kept, { block, from, since: ctx.now }] };
  chart.signal(turn, 'parked');
  cite(turn, 'parked', { author: block.replica, round: block.round, digest: blockDigest(block) });
  return null;
}

/** The blocks that parked ones reference, and that have not come. A liar can misplace a true digest. */
export function listMissing({
  graph,
  parked,
}: Pick<MysticetiState, 'graph' | 'parked'>): readonly Reference[] {
  const here = new Set(parked.map(({ block }) => blockDigest(block)));
  const all = parked.flatMap(({ block }) => block.parents.filter((parent) => !findVertex(graph, parent)));
  const distinct = new Map(
    all.map((reference) => [`${reference.replica} ${reference.round} ${reference.digest}`, reference]),
  );
  return [...distinct.values()].filter((reference) => !here.has(reference.digest));
}

function isWhole({ graph }: MysticetiState, { parents }: Block): boolean {
  return parents.every((parent) => findVertex(graph, parent) !== undefined);
}

function release(turn: Turn): Done {
  while (turn.state.parked.length > 0) {
    const { state } = turn;
    const ready = state.parked.find(({ block }) => isWhole(state, block));
    if (ready === undefined) return;
    turn.state = { ...state, parked: state.parked.filter((entry) => entry !== ready) };
    // Two senders may have parked it. After a lost disk, a replica may also have signed it again.
    if (!findVertex(state.graph, referenceTo(ready.block))) accept(turn, ready.block);
    if (state.parked.length === 1) chart.signal(turn, 'completed');
  }
}

/** Adds a block whose history is in the graph, and writes it to the disk. */
export function accept(turn: Turn, block: Block): Done {
  const { replica: author, round, payload } = block;
  const committee = committeeOf(turn.ctx);
  const [rival] = blocksBy(turn.state.graph, author, round);
  const { graph, decided, ordered } = decide(withBlock(turn.state.graph, block, committee), round, committee);
  turn.state = { ...turn.state, graph, round: graph.newest[turn.ctx.self] ?? 0 };
  persist(turn, `block/${graph.held}`, block);
  cite(turn, 'accepted', { author, round, count: layerAt(graph, round).size, needed: committee.quorum });
  if (rival && keepEvidence(turn, rival.block, block))
    cite(turn, 'evidence', { author, round }, () => findsTwins(rival, blockDigest(block)));
  for (const request of payload) noteCarried(turn, request, author === turn.ctx.self);
  for (const leader of decided) citeDecision(turn, leader);
  for (const index of ordered) enqueue(turn, index);
  recheck(turn, 'advance');
}

function noteCarried(turn: Turn, request: Request, isOwn: boolean): Done {
  const { client, timestamp } = request;
  const known = turn.state.carried[client]?.timestamp ?? 0;
  if (timestamp > known || (timestamp === known && isOwn))
    turn.state = { ...turn.state, carried: { ...turn.state.carried, [client]: { timestamp, isOwn } } };
  keepWaiting(turn, request, turn.state.graph.layers.length);
}

function enqueue(turn: Turn, round: Round): Done {
  const blocks = layerAt(turn.state.graph, round).batch?.blocks ?? [];
  if (blocks.length > 0) cite(turn, 'order', { round, blocks: blocks.length });
  const filled = blocks.filter(({ block }) => block.payload.length > 0);
  if (filled.length === 0) return;
  const queue = [...turn.state.queue, ...filled.map((vertex) => ({ vertex, by: round }))];
  turn.state = { ...turn.state, queue };
  recheck(turn, 'execute');
}

/** The next block with a new request takes a slot. The ledger answers within the same event. */
export function execute(turn: Turn): Done {
  const { state } = turn;
  if (state.pending !== null) return;
  const index = state.queue.findIndex(({ vertex }) => toExecute(state, vertex.block.payload).length > 0);
  const last = state.queue[index];
  if (last === undefined) {
    turn.state = { ...state, queue: [] };
    return recheck(turn, 'advance');
  }
  const { digest, block } = last.vertex;
  const slot = state.executed + 1;
  if (slot > state.replayTo) persist(turn, 'executed', slot);
  const pending = commit(turn, { slot, view: last.by, digest, commands: block.payload, certificate: [] });
  turn.state = { ...state, queue: state.queue.slice(index + 1), pending, last };
}

export function onApplied(turn: Turn, { slot, receipts }: Applied): Done {
  const { pending, last, replayTo } = turn.state;
  invariant(
    pending !== null && last !== null,
    `expected no result of the ledger, found that of slot ${slot}`,
  );
  turn.state = { ...turn.state, pending: null, executed: slot };
  for (const [index, request] of pending.entries())
    finish(turn, request, receipts[index], slot > replayTo ? last.by : null);
  const { replica: author, round, digest } = last.vertex;
  cite(turn, 'executed', { self: turn.ctx.self, slot, author, round, digest, requests: pending.length });
  recheck(turn, 'execute');
}
