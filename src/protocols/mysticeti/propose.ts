/** When a replica makes its next block, and what goes into it (Babel et al. 2025, §II-C). */

import {
  broadcast,
  type DescribeContext,
  type Done,
  type ReplicaId,
  type Request,
  type StepContext,
  sign,
} from '../kit/index.ts';
import { accept } from './accept.ts';
import { blocksBy, type Graph, layerAt, leaderOf, referenceTo } from './graph.ts';
import { BLOCK, type Reference, type Round } from './messages.ts';
import { citeProposal, type Lack } from './reasons.ts';
import { batchSize, chart, committeeOf, type MysticetiState, type Turn } from './state.ts';

/** In rounds: from one replica that may carry a request to the next, and the wait for a block that has it. */
export const handOver = 3;
export const patience = 12;

/** A late replica makes a block for every round. If replicas jumped, a round could lack its votes. */
export function advance(turn: Turn): Done {
  const { state, ctx } = turn;
  // The ledger goes first, so that the replica knows whether a request still waits.
  if (state.pending !== null || state.queue.length > 0) return;
  const round = state.round + 1;
  const isNeeded = state.waiting.length > 0 || state.graph.layers.length >= round;
  if (!isNeeded || state.mode.phase.round === 'resting') chart.signal(turn, isNeeded ? 'needed' : 'drained');
  if (!isNeeded || whatIsMissing(turn.state, ctx) !== null) return;
  const [parents, payload] = [parentsFor(state.graph, round, ctx.self), payloadFor(state, round, ctx)];
  const block = sign(ctx, BLOCK, { round, parents, payload });
  citeProposal(turn, block);
  chart.signal(turn, 'entered');
  accept(turn, block);
  broadcast(turn, block);
}

/** What keeps a replica in its round. Without the waits, leaders could miss their votes for ever. */
export function whatIsMissing(state: MysticetiState, ctx: DescribeContext): Lack | null {
  const { graph, round } = state;
  const { quorum } = committeeOf(ctx);
  const { size, byAuthor } = layerAt(graph, round);
  if (round === 0) return null;
  if (size < quorum) return 'quorum';
  if (state.mode.phase.round === 'overdue' || layerAt(graph, round + 1).size >= quorum) return null;
  if (blocksBy(graph, leaderOf(round, ctx), round).length === 0) return 'leader';
  const votes = byAuthor.map(([first]) => first?.votesFor);
  const isClear = (vote: unknown): boolean => votes.filter((other) => other === vote).length >= quorum;
  const candidates = blocksBy(graph, leaderOf(round - 1, ctx), round - 1);
  return candidates.some(({ digest }) => isClear(digest)) || isClear(null) ? null : 'votes';
}

/** What was missing when the timer ran out. The chart has then moved on, and waits only for a quorum. */
export function whatWasMissing({ graph, round }: MysticetiState, ctx: DescribeContext): Lack {
  if (layerAt(graph, round).size < committeeOf(ctx).quorum) return 'quorum';
  return blocksBy(graph, leaderOf(round, ctx), round).length === 0 ? 'leader' : 'votes';
}

/** The newest block of each author, its own first. An older one keeps a slow replica in the log. */
function parentsFor(graph: Graph, round: Round, self: ReplicaId): readonly Reference[] {
  const parents: Reference[] = [];
  for (const [author, newest] of graph.newest.entries()) {
    const [parent] = blocksBy(graph, author, Math.min(newest, round - 1));
    if (parent === undefined) continue;
    if (author === self) parents.unshift(referenceTo(parent.block));
    else if (parent.round === round - 1 || parent.round > (graph.ordered[author] ?? 0))
      parents.push(referenceTo(parent.block));
  }
  // The block stays for ever, and a copy has no spare room.
  return parents.slice();
}

/** R1 carries the requests of c0, R2 those of c1, and so on. If one fails, the next replica steps in. */
function payloadFor(
  { waiting, carried }: MysticetiState,
  round: Round,
  ctx: StepContext,
): readonly Request[] {
  const { self, replicas } = ctx;
  const due = waiting.filter(({ request: { client, timestamp }, since }) => {
    const known = carried[client]?.timestamp === timestamp ? carried[client] : undefined;
    const distance = (self + replicas - ((Number(client.slice(1)) + 1) % replicas)) % replicas;
    return !known?.isOwn && round - since >= handOver * distance + (known ? patience : 0);
  });
  return due.slice(0, batchSize(ctx)).map(({ request }) => request);
}
