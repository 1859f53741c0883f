/**
 * Arguments that count the votes of one view (OSDI'99 §4.2). They let every liar and every unknown cell vote
 * as the situation needs, so they hold for all runs.
 */

import { formatCount, joinWithAnd, plural } from '../../../../core/text/names.ts';
import type { View } from '../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import type { Place } from '../../model/situation.ts';
import { compareWithQuorum, type Groups } from './groups.ts';
import {
  acceptorsNeeded,
  formatHave,
  formatValue,
  formatView,
  hasOneProposal,
  leaderOf,
  listReplicas,
  listUnknown,
  listValues,
  PHASES,
  type Phase,
  preparedNeeded,
  type Table,
  toPlaces,
  whoReached,
} from './table.ts';

/** Why something cannot happen. The reason against a whole table begins with `describeReached`. */
export interface Refutation {
  readonly argument: string;
  readonly headline: string;
  readonly reason: string;
  readonly clash: readonly Place[];
  readonly groups?: Groups;
}

type VotedPhase = 'prepared' | 'committed';

const PHASE_BEFORE = { prepared: 'pre-prepared', committed: 'prepared' } as const;

export function refuteVotes(table: Table, view: View): Refutation | null {
  return (
    refuteTwoPrepared(table, view) ??
    refuteProposal(table, view) ??
    refuteCount(table, view, 'prepared') ??
    refuteCount(table, view, 'committed')
  );
}

/** A lower bound on the honest votes behind a phase, which also holds if a rule is dropped. */
export function minHonestVotes(table: Table, view: View, phase: VotedPhase): number {
  if (isPlanted(table, 'duplicates-counted')) return 0;
  if (phase === 'committed') return preparedNeeded(table);
  // Without a leader, any liar can sign both the proposal and a PREPARE.
  return acceptorsNeeded(table, view) - Number(isPlanted(table, 'no-pre-prepare') && table.liars.length > 0);
}

/** True if the unknown cells can supply the votes that these values lack. Each votes for one value. */
export function hasEnoughVotes(
  table: Table,
  view: View,
  phase: VotedPhase,
  values: readonly string[],
): boolean {
  const column = table.columns[view] ?? [];
  const needed = minHonestVotes(table, view, phase);
  const missing = values.map((value) => needed - whoReached(column, PHASE_BEFORE[phase], value).length);
  const unknown = listUnknown(column, PHASE_BEFORE[phase]);
  return missing.reduce((sum, count) => sum + Math.max(0, count), 0) <= unknown.length;
}

/** The facts that an argument refutes. They continue "The table says that". */
export function describeReached(table: Table, view: View, phase: Phase, values: readonly string[]): string {
  const column = table.columns[view] ?? [];
  const facts = values.map((value) => {
    const replicas = whoReached(column, phase, value);
    const common = PHASES.findLast((each) => whoReached(column, each, value).length === replicas.length);
    return `${formatHave(table, replicas)} ${common} ${formatValue(value)}`;
  });
  return `in ${formatView(table, view)}, ${facts.join(', and ')}.`;
}

function refuteTwoPrepared(table: Table, view: View): Refutation | null {
  const column = table.columns[view] ?? [];
  const values = listValues(column, 'prepared');
  const needed = minHonestVotes(table, view, 'prepared');
  if (values.length < 2 || 2 * needed <= table.honest.length) return null;
  return {
    argument: 'prepared-unique',
    headline: 'No, only one value can be prepared in a view.',
    reason:
      `${describeReached(table, view, 'prepared', values)} Each value needs the votes of ${needed} of ` +
      `the ${table.honest.length} honest replicas. An honest replica votes only once in a view.`,
    clash: toPlaces(whoReached(column, 'prepared'), view),
  };
}

function refuteProposal(table: Table, view: View): Refutation | null {
  const column = table.columns[view] ?? [];
  const values = listValues(column).map(formatValue);
  const leader = leaderOf(table, view);
  const name = table.names([leader]);
  const acceptors = whoReached(column, 'pre-prepared');
  if (!hasOneProposal(table, view) || values.length === 0) return null;
  const stated = describeReached(table, view, 'pre-prepared', listValues(column));
  if (values.length > 1)
    return {
      argument: 'one-proposal',
      headline: 'No, an honest leader proposes only one value.',
      reason: `${stated} ${name} leads that view, and would have to lie to propose ${joinWithAnd(values)}.`,
      clash: toPlaces(acceptors, view),
    };
  if (column[leader] !== 'nothing') return null;
  return {
    argument: 'no-proposal',
    headline: `No, the leader of ${formatView(table, view)} has proposed nothing.`,
    reason:
      `${stated} Only ${name} can have proposed it. An honest leader pre-prepares its ` +
      `own proposal, but ${name} has nothing in that view.`,
    clash: toPlaces([leader, ...acceptors], view),
  };
}

function refuteCount(table: Table, view: View, phase: VotedPhase): Refutation | null {
  const column = table.columns[view] ?? [];
  const all = listValues(column, phase);
  const values = [...all.map((value) => [value]), all].find(
    (some) => !hasEnoughVotes(table, view, phase, some),
  );
  if (values === undefined) return null;
  const before = PHASE_BEFORE[phase];
  const voters = [
    ...values.flatMap((value) => whoReached(column, before, value)),
    ...listUnknown(column, before),
  ];
  const claimants = values.flatMap((value) => whoReached(column, phase, value));
  const others = table.honest.filter((id) => !voters.includes(id));
  const needed = formatCount(minHonestVotes(table, view, phase), 'honest replica');
  const names = joinWithAnd(values.map(formatValue));
  const lacking = { label: `Have not ${before} ${names}`, rows: others };
  const groups = compareWithQuorum(table, lacking, listReplicas(table));
  return {
    argument: phase === 'prepared' ? 'prepare-quorum' : 'commit-quorum',
    headline: `No, too few replicas have ${before} ${names}.`,
    reason:
      `${describeReached(table, view, phase, values)} ` +
      `A value is ${phase} only after ${needed} have ${before} it in the same view` +
      `${formatLiarsHelp(table)}. Only ${table.names(voters.sort())} can have done so` +
      (others.length > 0 ? `, because ${formatHave(table, others)} not.` : '.'),
    clash: toPlaces([...claimants, ...others], view),
    // The picture fits only if so many replicas lack the phase that no quorum can avoid them.
    ...(others.length > table.replicas - table.quorum && { groups }),
  };
}

function formatLiarsHelp({ liars, names }: Table): string {
  if (liars.length === 0) return '';
  return `, even if ${names(liars)} ${plural(liars.length, 'votes', 'vote')} for it`;
}
