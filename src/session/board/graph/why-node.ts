/** Why a block of a graph is as it is: what it pays, who holds it, and the event that last changed it. */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import { endpointNames, formatCount } from '../../../core/text/names.ts';
import type { BoardWhy } from '../../frames/board.ts';
import { leaderWords } from '../../frames/text/graph.ts';
import type { Problem } from '../../open/call.ts';
import { stateOnDisk } from '../../run/on-disk.ts';
import { listIfTelling } from '../requests/in-block.ts';
import { labelRequest } from '../requests/label.ts';
import type { BoardSource } from '../source.ts';
import { findEventAndRule, lastChange } from '../why.ts';
import { buildGraphBoard } from './graph-board.ts';
import { blocksFrom, collectGraphs } from './held.ts';
import { findRefusedRequests } from './refused.ts';

/** More holders are counted, and not named. */
const MAX_NAMED = 8;

export function whyNode(source: BoardSource, id: Digest): BoardWhy | Problem {
  const board = buildGraphBoard(source);
  const node = board.blocks.find((candidate) => candidate.id === id);
  const block =
    node && blocksFrom(node.round, collectGraphs(source), source).find((candidate) => candidate.id === id);
  if (!node || !block) return { problem: 'The board has no such block at this moment.' };
  const { author, round, letter, place } = node;
  const leader = node.leads && board.leaders.find((candidate) => candidate.round === round);
  const value = board.key.find((candidate) => candidate.letter === letter);
  const { holders, parents } = block;
  const names = holders.length > MAX_NAMED ? `${holders.length} replicas` : endpointNames(holders);
  const refused = node.hasRefusal && findRefusedRequests(source);
  const list = listIfTelling(
    block.requests.map((request) => {
      const refusal = refused?.get(requestName(request));
      return { ...labelRequest(source, request), ...(refusal !== undefined && { refusal }) };
    }),
  );
  const meaning = [
    !list.requests && (value ? `${value.letter}: ${value.words}.` : 'It holds no request.'),
    `It references ${formatCount(parents.length, 'block')}.`,
    holders.length > 0 ? `Held by ${names}.` : 'No honest replica holds it.',
    leader && leaderWords(board, leader),
  ];
  const now = (replica: ReplicaId): string => progressAt(source, replica, id, source.frame.cursor);
  const furthest = holders.toSorted((a, b) => now(b).length - now(a).length)[0] ?? author;
  const index = lastChange(source, (cursor) => progressAt(source, furthest, id, cursor));
  return {
    title: `${node.name}${place ? `: place ${place} in the log` : ''}`,
    meaning: meaning.filter(Boolean).join(' '),
    ...list,
    ...findEventAndRule(source, index, leader ? leader.fate : undefined, round),
    votes: null,
    waiting: null,
  };
}

/** How far a block had come at one replica: a mark once it is held, and one once it is decided. */
function progressAt({ run, holders }: BoardSource, replica: ReplicaId, id: Digest, cursor: number): string {
  const state = run.recording.stateAt(replica, cursor) ?? stateOnDisk(run, replica, cursor);
  const ctx = holders.find((holder) => holder.id === replica)?.ctx;
  const graph = state && ctx && run.assembly.manifest.board?.graph?.(state.protocol, ctx);
  const leader = graph?.leaders.find(({ block }) => block === id);
  const steps = [
    graph?.blocks.some((block) => block.id === id),
    leader
      ? leader.fate !== 'undecided'
      : graph?.log.some(({ blocks }) => blocks.some((block) => block.id === id)),
  ];
  return steps.map((step) => (step ? '+' : '')).join('');
}
