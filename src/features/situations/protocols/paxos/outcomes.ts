/** Keeps only the tables and histories that fit sentences such as "X was chosen" or "Nothing is chosen". */
import { isCommitOf, refuteOutcome, type StatedOutcome } from '../../model/outcomes.ts';
import type { Explanation } from '../../model/situation.ts';
import {
  acceptedCells,
  type Cluster,
  findChosen,
  holdersOf,
  holding,
  idsOf,
  isComplete,
} from './acceptors.ts';
import { trustsReports } from './arguments.ts';
import { proveExecuted, refuteExecuted } from './executed.ts';
import type { Ballot, Demand, Planner } from './plan.ts';

/** An argument that holds however the unknown cells are filled in. */
export function findFalseOutcome(cluster: Cluster): Explanation | null {
  for (const outcome of cluster.outcomes) {
    const objection = outcome.isDenied ? null : refuteExecuted(cluster, outcome.value ?? '');
    if (objection !== null) return refuteOutcome(outcome, objection);
  }
  const chosen = findChosen(cluster);
  const denial = chosen && findDenial(cluster, chosen.value);
  if (chosen === undefined || denial === undefined) return null;
  const holders = holdersOf(cluster, chosen.ballot);
  const reason =
    `${cluster.names(idsOf(holders))} accepted ${cluster.ballotName(chosen.ballot)}. ` +
    'That is a majority, so its value is chosen, even if nobody knows it.';
  return refuteOutcome(denial, { reason, marks: { clash: acceptedCells(holders) } });
}

export function findStated({ outcomes }: Cluster): StatedOutcome | undefined {
  return outcomes.find(({ isDenied }) => !isDenied);
}

/** A value can be chosen without being learned or executed. */
function findDenial({ outcomes }: Cluster, value: string): StatedOutcome | undefined {
  return outcomes.find((one) => one.isDenied && one.verb === 'chosen' && isCommitOf(one, { value }));
}

/** Why no ballot can propose a rival of the stated value. A complete table has a more concrete argument. */
export function refuteRivals(table: Cluster): Explanation | null {
  const { value, text } = findStated(table) ?? {};
  if (value === undefined || isComplete(table) || !trustsReports(table)) return null;
  return {
    answer: 'no',
    argument: 'chosen-stays',
    headline: `No, ${value} was already chosen.`,
    reason:
      `“${text}” means that a majority accepted it in one ballot. Every majority includes one of these ` +
      `acceptors, so all higher ballots propose ${value} (invariant P2b).`,
    marks: { subject: acceptedCells(holding(table, value)) },
  };
}

/** A planner whose histories choose the stated value, and none that is said not to be chosen. */
export function withOutcomes(planner: Planner): Planner {
  function plan(cluster: Cluster, demand?: Demand): readonly Ballot[] | null {
    const stated = findStated(cluster)?.value;
    const history =
      stated === undefined || demand !== undefined
        ? planner.plan(cluster, demand)
        : (proveExecuted({ planner }, cluster, stated)?.history ?? null);
    if (history === null) return null;
    const chosen = history.filter(({ acceptors }) => acceptors.length >= cluster.quorum);
    if (chosen.some(({ value }) => findDenial(cluster, value))) return null;
    if (stated === undefined) return history;
    const learned = chosen.findLast(({ value }) => value === stated);
    return learned ? history.with(history.indexOf(learned), { ...learned, isLearned: true }) : null;
  }
  return { ...planner, plan };
}
