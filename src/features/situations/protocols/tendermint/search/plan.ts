/**
 * Plans runs: one that ends in the table, one in which an old round decides a value, and one in which a later
 * round does. A single later round is enough. Polkas for other values before it would open no lock for this
 * value, and make no leader propose it.
 */

import type { ReplicaId, View } from '../../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { UNKNOWN } from '../../../model/situation.ts';
import { idsOf, isActive, leaderOf, prevotesNeeded, type Table } from '../table.ts';
import { choosePaths, type Decision, type History } from './demands.ts';
import type { Search } from './histories.ts';
import {
  findPolkaRounds,
  forget,
  listProposals,
  lockAllows,
  type Path,
  type Polkas,
  type Proposal,
  wouldPropose,
} from './paths.ts';

/** If locks are not on disk, a leader needs so many failed rounds to get rid of its valid value. */
const ROUNDS_TO_FORGET = 2;

export interface Plan {
  readonly polkas: Polkas;
  /** One for each honest replica, up to the situation. */
  readonly paths: readonly Path[];
  /** The decisions before the situation is reached. */
  readonly decisions: readonly Decision[];
  /** After the situation, the PRECOMMITs of an old round may still arrive. */
  readonly lateDecision?: Decision;
  readonly laterRound?: LaterRound;
}

/** A round after the situation that decides its proposal. The rounds in between fail. */
export interface LaterRound {
  readonly round: View;
  readonly proposal: Proposal;
  /** The honest replicas that prevote for it. */
  readonly voters: readonly ReplicaId[];
  /** They restart just before this round, and so forget their locks. */
  readonly restarts: readonly ReplicaId[];
}

/** A proposal that the leader of a later round can make after a history. */
export interface Attempt {
  readonly history: History;
  readonly round: View;
  readonly proposal: Proposal;
}

function planHistory(table: Table, history: History): Plan | null {
  const paths = choosePaths(table, history);
  return paths && { polkas: history.polkas, paths, decisions: history.decisions };
}

/** The decisions that rest on the PRECOMMITs of a round before the situation. */
export function listOldDecisions({ decisions, lateDecision }: Plan): readonly Decision[] {
  return lateDecision === undefined ? decisions : [...decisions, lateDecision];
}

/** A plan that ends in the table. */
export function planTable({ table, histories: [shortest] }: Search): Plan | null {
  return shortest === undefined ? null : planHistory(table, shortest);
}

/** A plan in which an honest replica has decided the value, or goes on to decide it. */
export function planDecision(search: Search, value: string): Plan | null {
  const { table } = search;
  if (table.rows.some(({ decision }) => decision === value)) return planTable(search);
  const later = planLaterRound(table, listAttempts(search, value));
  if (later !== null) return later;
  const active = table.rows.filter((row) => isActive(table, row));
  const late = planOldDecision(search, value, idsOf(active));
  const lateDecision = late?.decisions.at(-1);
  if (late && lateDecision) return { ...late, decisions: late.decisions.slice(0, -1), lateDecision };
  const unknown = table.rows.filter(({ decision }) => decision === UNKNOWN);
  return planOldDecision(search, value, idsOf(unknown));
}

/** A plan in which one of these replicas has decided the value. That is the plan's last decision. */
export function planOldDecision(search: Search, value: string, deciders: readonly ReplicaId[]): Plan | null {
  const { table, histories } = search;
  // Who decides makes a difference only if that replica has to stay behind.
  const candidates = isPlanted(table, 'current-round-only') ? deciders : deciders.slice(0, 1);
  for (const history of histories) {
    for (const round of findPolkaRounds(history.polkas, value)) {
      for (const replica of candidates) {
        const decisions = [...history.decisions, { replica, value, round }];
        const plan = planHistory(table, { ...history, decisions });
        if (plan !== null) return plan;
      }
    }
  }
  return null;
}

/** The attempts in which every replica has its turn to lead. The earliest come first. */
export function* listAttempts({ table, histories }: Search, value: string): Generator<Attempt> {
  for (let failed = 0; failed < table.replicas + ROUNDS_TO_FORGET; failed++) {
    for (const history of histories) {
      const attempts = listAttemptsIn(table, history, history.polkas.length + failed, value);
      // A leader that has to forget its valid value does so before its second turn.
      yield* failed >= ROUNDS_TO_FORGET
        ? attempts
        : attempts.map((attempt) => withoutLeaderRestart(table, attempt));
    }
  }
}

/** The attempt without the paths in which its leader restarts just before its turn. */
function withoutLeaderRestart(table: Table, attempt: Attempt): Attempt {
  const { history, round, proposal } = attempt;
  const options = filterLeader(
    table,
    attempt,
    ({ valid, steps }) => wouldPropose(table, valid, proposal) && !steps[round - 1]?.restarts,
  );
  return { round, proposal, history: { ...history, options } };
}

function filterLeader(
  table: Table,
  { history, round }: Attempt,
  keeps: (path: Path) => boolean,
): History['options'] {
  return history.options.map((own) => (own[0]?.replica === leaderOf(table, round) ? own.filter(keeps) : own));
}

export function listAttemptsIn(
  table: Table,
  history: History,
  round: View,
  value: string,
): readonly Attempt[] {
  const leader = table.rows.findIndex(({ replica }) => replica === leaderOf(table, round));
  const row = table.rows[leader];
  if (row !== undefined && !isActive(table, row)) return [];
  return listProposals(table, history.polkas, round, value)
    .map((proposal) => ({ history, round, proposal }))
    .filter((attempt) => history.options[leader]?.some((path) => canLead(table, attempt, path)) ?? true);
}

/** The replica as it enters the later round, without a restart and, where that changes anything, with one. */
function listEntries(table: Table, { round }: Attempt, path: Path): readonly Path[] {
  return isPlanted(table, 'lock-forgotten') ? [path, forget(table, path, round - 1)] : [path];
}

function canLead(table: Table, attempt: Attempt, path: Path): boolean {
  return listEntries(table, attempt, path).some(({ valid }) => wouldPropose(table, valid, attempt.proposal));
}

/** How the replica must enter the later round to prevote for its proposal, if it can. */
function findVotingEntry(table: Table, attempt: Attempt, path: Path): Path | undefined {
  const { round, proposal } = attempt;
  if (!table.rows.some((row) => row.replica === path.replica && isActive(table, row))) return undefined;
  const isLeader = leaderOf(table, round) === path.replica;
  return listEntries(table, attempt, path).find(
    ({ lock, valid }) =>
      lockAllows(table, lock, proposal) && (!isLeader || wouldPropose(table, valid, proposal)),
  );
}

/** One path for each replica, such that the leader makes its proposal and `count` of the `voters` prevote. */
export function chooseVoters(
  table: Table,
  attempt: Attempt,
  count: number,
  voters = idsOf(table.rows),
): readonly Path[] | null {
  const options = filterLeader(table, attempt, (path) => canLead(table, attempt, path));
  const prevotes = (path: Path): boolean =>
    voters.includes(path.replica) && findVotingEntry(table, attempt, path) !== undefined;
  if (options.filter((own) => own.some(prevotes)).length < count) return null;
  return choosePaths(table, { ...attempt.history, options }, { count, isMetBy: prevotes });
}

/** The plan of the first attempt that gets a polka. */
export function planLaterRound(table: Table, attempts: Iterable<Attempt>): Plan | null {
  if (!table.rows.some((row) => isActive(table, row))) return null;
  for (const attempt of attempts) {
    const { history, round, proposal } = attempt;
    const paths = chooseVoters(table, attempt, prevotesNeeded(table));
    if (paths === null) continue;
    const voters = paths.filter((path) => findVotingEntry(table, attempt, path) !== undefined);
    const restarts = voters.filter((path) => findVotingEntry(table, attempt, path) !== path);
    const laterRound = { round, proposal, voters: idsOf(voters), restarts: idsOf(restarts) };
    return { polkas: history.polkas, paths, decisions: history.decisions, laterRound };
  }
  return null;
}
