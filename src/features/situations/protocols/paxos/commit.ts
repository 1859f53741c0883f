/** Whether a value can still be chosen. That is also true of a value that was chosen before. */
import type { Explanation } from '../../model/situation.ts';
import { type Cluster, findChosen, holdersOf, idsOf, listUp, mayHold } from './acceptors.ts';
import { proveExecuted, refuteExecuted } from './executed.ts';
import type { Context, Inquiry, Proof } from './inquiry.ts';
import {
  explainChoice,
  explainNoMajority,
  markBallot,
  planDetour,
  planNext,
  refuteProposal,
} from './next-ballot.ts';

export function askCommit(context: Context, value: string): Inquiry {
  const { table } = context;
  const chosen = findChosen(table);
  const stuck = explainNoMajority(table);
  function proveEarlier(cluster: Cluster, words: Partial<Proof>): Proof | null {
    const proof = proveExecuted(context, cluster, value);
    return proof && { ...proof, ...words };
  }
  if (chosen?.value === value) {
    const holders = table.names(idsOf(holdersOf(table, chosen.ballot)));
    const headline = 'Yes, it has already been chosen.';
    const reason = `A majority has accepted ${value} in ${table.ballotName(chosen.ballot)}: ${holders}.`;
    const label = 'Watch it get chosen';
    return { refute: () => null, prove: (cluster) => proveEarlier(cluster, { headline, reason, label }) };
  }
  if (stuck !== null)
    return {
      refute: (cluster) => refuteExecuted(cluster, value) && stuck,
      prove: (cluster) =>
        proveEarlier(cluster, { headline: 'Yes, it may have been chosen before the crashes.' }),
    };
  return {
    refute(cluster): Explanation | null {
      const refutation = refuteNewBallots(cluster, value);
      return refutation && { ...refutation, headline: 'No, no leader can propose it again.' };
    },
    prove: (cluster) => proveNewBallot(context, cluster, value),
  };
}

/** Why no ballot that begins from now on can propose the value. */
export function refuteNewBallots(cluster: Cluster, value: string): Explanation | null {
  const stuck = explainNoMajority(cluster);
  if (stuck !== null) return stuck;
  const isHeld = listUp(cluster).some((acceptor) => mayHold(acceptor, value));
  // With these bugs, a report that loses now can win later.
  if (isHeld && cluster.hasBug('lowest-ballot', 'promise-forgotten')) return null;
  const refutation = refuteProposal(cluster, value);
  const later = 'Every further ballot only adds reports of other values.';
  return refutation && { ...refutation, reason: `${refutation.reason} ${later}` };
}

/** A run in which a new ballot chooses the value. */
export function proveNewBallot({ planner }: Context, cluster: Cluster, value: string): Proof | null {
  const history = planner.plan(cluster);
  const direct = planNext(cluster, history, [value]);
  const others = cluster.acceptors.filter((acceptor) => acceptor.value !== value);
  const future = direct ? [direct] : planDetour(cluster, history, others, [value]);
  const last = future.at(-1);
  if (last === undefined) return null;
  const detour = direct ? '' : `First, another ballot raises all other reports above those of ${value}. `;
  return {
    headline: 'Yes, in a new ballot.',
    reason: `${detour}${explainChoice(cluster, last)} A majority then accepts it.`,
    marks: markBallot(cluster, last),
    label: 'Watch it get chosen',
    cluster,
    history,
    future,
  };
}
