/**
 * Lost messages, withheld blocks and crashes. An honest replica holds what it references, and hands it out.
 */
import {
  broadcast,
  type Done,
  quotaOf,
  type ReplicaId,
  recheck,
  recordsFrom,
  type Stable,
  send,
} from '../kit/index.ts';
import { accept, listMissing, offer } from './accept.ts';
import { blocksBy, findVertex, type Graph, isHidden, type Vertex } from './graph.ts';
import { type Block, type Fetch, type History, maxBlocks, type Round, type Status } from './messages.ts';
import { cite } from './rules.ts';
import { chart, type Turn, timeoutOption } from './state.ts';

/** A laggard must gain on the others, so a lowered quota counts turns of all leaders, and not blocks. */
function answerSize({ ctx: { options, replicas } }: Turn): number {
  return Math.min(maxBlocks, replicas * replicas * quotaOf(options, maxBlocks));
}

export function sendStatus(turn: Turn): Done {
  broadcast<Status>(turn, { type: 'STATUS', newest: turn.state.graph.newest });
}

/** The round has no quorum here. The others may lack this replica's block, or it may lack theirs. */
export function sendAgain(turn: Turn): Done {
  const { state, ctx } = turn;
  const { round } = state;
  cite(turn, 'again', { self: ctx.self, round });
  for (const { block } of blocksBy(state.graph, ctx.self, round).slice(0, 1))
    turn.effects.push({ kind: 'broadcast', message: block, resend: true });
  sendStatus(turn);
}

/** A liar can reference a block that does not exist. So a parked block is dropped after two timeouts. */
export function fetch(turn: Turn): Done {
  const { state, ctx } = turn;
  const parked = state.parked.filter(({ since }) => ctx.now - since < 2 * timeoutOption(ctx));
  turn.state = { ...state, parked, fetches: state.fetches + 1 };
  if (parked.length === 0) chart.signal(turn, 'completed');
  const holders = [...new Set(parked.map(({ from }) => from))];
  const to = holders[state.fetches % holders.length];
  if (to === undefined) return;
  const all = listMissing(turn.state);
  // A liar's invented references must not crowd out those of the replica that is asked.
  const own = { graph: state.graph, parked: parked.filter(({ from }) => from === to) };
  const wanted = all.length > maxBlocks ? listMissing(own).slice(0, maxBlocks) : all;
  cite(turn, 'fetch', { self: ctx.self, to, blocks: wanted.length });
  send<Fetch>(turn, to, { type: 'FETCH', wanted, newest: state.graph.newest });
}

/** Answers a FETCH or a STATUS. */
export function onAsked(turn: Turn, asked: Fetch | Status, from: ReplicaId): Done {
  const { graph } = turn.state;
  const wanted =
    asked.type === 'FETCH' ? asked.wanted.flatMap((reference) => findVertex(graph, reference) ?? []) : [];
  const hidden = wanted.filter((vertex) => isHidden(vertex, asked.newest));
  const found = [
    ...new Set([
      ...wanted,
      ...withAncestors(graph, hidden, from, answerSize(turn)),
      ...newerThan(graph, asked.newest),
    ]),
  ];
  const blocks = found.sort((a, b) => a.round - b.round).slice(0, answerSize(turn));
  cite(turn, 'asked', { from, blocks: blocks.length });
  if (blocks.length > 0)
    send<History>(turn, from, { type: 'HISTORY', blocks: blocks.map(({ block }) => block) }, true);
}

/**
 * These hidden blocks and their nearest ancestors that may be hidden too, up to a full answer. Only a liar's
 * blocks can hide, and the asker has those that it has referenced.
 */
function withAncestors(
  graph: Graph,
  hidden: readonly Vertex[],
  asker: ReplicaId,
  max: number,
): ReadonlySet<Vertex> {
  const isKnown = ({ round, digest }: Vertex): boolean =>
    blocksBy(graph, asker, round + 1).some(({ block }) =>
      block.parents.some((parent) => parent.digest === digest),
    );
  const reached = new Set(hidden);
  for (const child of reached)
    for (const parent of child.block.parents.flatMap((reference) => findVertex(graph, reference) ?? [])) {
      if (reached.size >= max) return reached;
      const isOfLiar = parent.replica === child.replica || isIrregular(graph, parent);
      if (isOfLiar && !isKnown(parent)) reached.add(parent);
    }
  return reached;
}

/** An honest replica signs exactly one block in every round. */
function isIrregular(graph: Graph, { replica, round, block }: Vertex): boolean {
  return blocksBy(graph, replica, round).length > 1 || (block.parents[0]?.round ?? 0) < round - 1;
}

function newerThan(graph: Graph, theirs: readonly Round[]): readonly Vertex[] {
  const found: Vertex[] = [];
  for (const [author, newest] of graph.newest.entries()) {
    const known = theirs[author] ?? 0;
    for (let round = known + 1; round <= Math.min(newest, known + maxBlocks); round++)
      found.push(...blocksBy(graph, author, round));
  }
  return found;
}

/**
 * A full HISTORY that has helped is not the last one. All are asked, because its sender may now fall silent.
 */
export function onHistory(turn: Turn, { blocks }: History, from: ReplicaId): Done {
  const { held } = turn.state.graph;
  for (const block of blocks) offer(turn, block, from);
  if (blocks.length >= answerSize(turn) && turn.state.graph.held > held) sendStatus(turn);
}

/** The disk holds the graph in the order of arrival. Reading it again gives the same decisions. */
export function onRecover(turn: Turn, stable: Stable): Done {
  const reading: Turn = { ...turn, effects: [], agenda: [] };
  for (const block of recordsFrom<Block>(stable, 'block', 1)) accept(reading, block);
  turn.state = { ...reading.state, replayTo: Number(stable['executed'] ?? 0) };
  chart.start(turn);
  sendStatus(turn);
  recheck(turn, 'execute');
}
