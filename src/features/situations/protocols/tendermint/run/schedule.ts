/** Spells out a plan round by round: who takes part, and what each replica votes for and sees. */
import type { ReplicaId, View } from '../../../../../protocols/kit/index.ts';
import { staysBehind } from '../search/demands.ts';
import { IDLE, type Proposal, type Step } from '../search/paths.ts';
import { type LaterRound, listOldDecisions, type Plan } from '../search/plan.ts';
import {
  findCurrentRound,
  idsOf,
  isActive,
  leaderOf,
  listRounds,
  prevotesNeeded,
  type Table,
} from '../table.ts';

export interface Part extends Step {
  readonly replica: ReplicaId;
  /** Its timer runs out before the proposal arrives, so it prevotes nil. */
  readonly missesProposal?: true;
}

export interface ScheduledRound {
  readonly round: View;
  /** Those that get a polka. Any other proposal is lost. */
  readonly proposals: readonly Proposal[];
  /** The honest replicas that take part. */
  readonly parts: readonly Part[];
}

/** The rounds before the situation, and those after it. */
export interface Schedule {
  readonly before: readonly ScheduledRound[];
  readonly after: readonly ScheduledRound[];
}

export function createSchedule(table: Table, plan: Plan): Schedule {
  const decisions = listOldDecisions(plan);
  const before = plan.polkas.map((proposals, round) => {
    const parts = plan.paths
      .filter(({ replica }) => !staysBehind(table, decisions, replica, round))
      .map(({ replica, steps }) => ({ replica, ...(steps[round] ?? IDLE) }));
    return { round, proposals, parts: addNilVote(table, round, parts) };
  });
  if (plan.laterRound !== undefined)
    return { before, after: scheduleLaterRounds(table, plan.laterRound).slice(before.length) };
  const last = before.findLastIndex(
    ({ proposals, parts }) => proposals.length > 0 || parts.some(({ restarts }) => restarts),
  );
  return { before: before.slice(0, Math.max(0, last, findCurrentRound(table) - 1) + 1), after: [] };
}

/**
 * A replica precommits nil only after a quorum of PREVOTEs that is no polka. If all honest replicas would
 * prevote for the proposal, one of them therefore has to miss it.
 */
function addNilVote(table: Table, round: View, parts: readonly Part[]): readonly Part[] {
  const voters = parts.filter(({ prevote }) => prevote !== null);
  const canSpareOne = voters.length >= table.quorum && voters.length > prevotesNeeded(table);
  if (voters.length < parts.length || !canSpareOne || parts.every(({ precommit }) => precommit !== null))
    return parts;
  const followers = parts.filter(({ replica }) => replica !== leaderOf(table, round));
  const chosen = followers.findLast(({ precommit }) => precommit === null) ?? followers.at(-1);
  return parts.map((part) => (part === chosen ? { ...part, prevote: null, missesProposal: true } : part));
}

function scheduleLaterRounds(table: Table, later: LaterRound): readonly ScheduledRound[] {
  const { value } = later.proposal;
  const active = idsOf(table.rows.filter((row) => isActive(table, row)));
  const failed = listRounds(later.round - 1).map((round) => ({
    round,
    proposals: [],
    parts: active.map((replica) => ({ replica, ...IDLE })),
  }));
  const parts = active.map((replica) => {
    const prevote = later.voters.includes(replica) ? value : null;
    return { replica, prevote, sees: value, precommit: value, restarts: false };
  });
  return [...failed, { round: later.round, proposals: [later.proposal], parts }];
}

/** The honest replicas whose vote of this kind is for the value. */
export function whoVotes(
  { parts }: ScheduledRound,
  vote: 'prevote' | 'precommit',
  value: string | null,
): readonly ReplicaId[] {
  return idsOf(parts.filter((part) => part[vote] === value));
}

/** The honest replicas that see the value's polka only after their PRECOMMIT. */
export function whoSeesLate({ parts }: ScheduledRound, value: string): readonly ReplicaId[] {
  return idsOf(parts.filter(({ sees, precommit }) => sees === value && precommit === null));
}
