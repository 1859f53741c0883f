/** One Mysticeti replica for the page: its glyph, what it waits for, and its details. */
import {
  askedAbout,
  cell,
  chartPath,
  type Describe,
  type DescribeContext,
  type Goal,
  type LogRow,
  liarsText,
  type ReplicaGlyph,
  type ReplicaId,
  requestsText,
  ringFrom,
  type SlotGlyph,
  variables,
  type Waiting,
} from '../kit/index.ts';
import { undecidedLeader } from './decide.ts';
import { authorsWith, leaderOf } from './graph.ts';
import { whatIsMissing } from './propose.ts';
import { committeeOf, type MysticetiState, type Ordered } from './state.ts';

function listAuthors(state: MysticetiState): ReplicaId[] {
  return authorsWith(state.graph, state.round, () => true);
}

/** The ring counts the blocks of the replica's round. No slot has a value until a leader orders it. */
export function glyphOf(state: MysticetiState, ctx: DescribeContext): ReplicaGlyph {
  const { executed, last } = state;
  const round = Math.max(1, state.round);
  const looks = {
    label: 'BLOCK',
    counted: 'blocks',
    hue: 'proposal',
    threshold: committeeOf(ctx).quorum,
  } as const;
  const slots: SlotGlyph[] = [];
  if (last !== null && executed > 0)
    slots.push({ slot: executed, digest: last.vertex.digest, phase: 'executed', level: 4, rings: [] });
  if (state.mode.phase.round !== 'resting') {
    const rings = [ringFrom(listAuthors(state), looks, ctx)];
    slots.push({ slot: executed + 1, digest: null, phase: 'open', level: 1, rings });
  }
  return {
    view: round,
    leaders: [leaderOf(round, ctx)],
    mode: 'normal',
    role: leaderOf(round, ctx) === ctx.self ? 'leader' : 'proposer',
    executedSlot: executed,
    stableSlot: 0,
    armed: ['timeout'],
    timerWord: 'round',
    slots,
    change: null,
  };
}

/** Null if the replica waits for nothing. What it lacks to catch up, it learns only from answers. */
export function waitingFor(state: MysticetiState, ctx: DescribeContext, goal?: Goal): Waiting | null {
  if (goal === 'catch-up' || askedAbout(state.waiting, goal) === undefined) return null;
  const { round } = state;
  const lack = whatIsMissing(state, ctx);
  // While the rounds go on, it is the log that waits. After a timeout, the round itself is stuck.
  const isMoving = goal === undefined && state.mode.phase.round !== 'overdue';
  const undecided = isMoving ? undecidedLeader(state.graph, committeeOf(ctx)) : null;
  if (undecided !== null) return { subject: { round: undecided }, part: 'decision on the leader' };
  if (lack === 'leader') return { subject: { round }, message: 'BLOCK', of: leaderOf(round, ctx) };
  if (lack === 'votes') return { subject: { round }, part: 'votes on the last leader' };
  const needs = committeeOf(ctx).quorum;
  return lack && { subject: { round }, needs, type: 'BLOCK', from: listAuthors(state) };
}

export const describeReplica: Describe<MysticetiState> = (state, ctx) => {
  const { round, graph, parked, executed, last, waiting, evidence } = state;
  return {
    chart: chartPath(state.mode.phase),
    variables: variables(
      ['round', round, 'the round of its newest block'],
      ['graph', graph.held, 'blocks that it holds with their whole history'],
      ['parked', parked.length, 'blocks that reference a missing one'],
      ['decided', graph.done, 'every leader up to this round is committed or skipped'],
      ['log', graph.logged, 'blocks in the log, empty ones included'],
      ['last-exec', executed, 'slots executed: each block with a new request takes one'],
      ['waiting', requestsText(waiting), 'requests received and not executed'],
      ['quorum', committeeOf(ctx).quorum, 'more than two thirds of the authors'],
      ['evidence', liarsText(evidence), 'replicas that signed two blocks in one round'],
    ),
    log: { columns: ['proposed', 'ordered'], rows: last === null ? [] : [logRow(last, executed)] },
  };
};

function logRow({ vertex: { replica, round, digest, block }, by }: Ordered, slot: number): LogRow {
  const cells = [cell(true, `by R${replica}`, [block]), cell(true, `by the leader of round ${by}`)];
  return { slot, view: round, digest, cells };
}
