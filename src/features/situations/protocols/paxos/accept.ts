/**
 * Whether any acceptor can still accept a value. A new ballot may propose it. Exams also mean a late ACCEPT:
 * even after another value is chosen, an acceptor with a low promise takes the value of an old ballot. So
 * for this question alone, an old leader that has got its promises may still send its ACCEPT.
 */

import { plural } from '../../../../core/text/names.ts';
import type { Explanation } from '../../model/situation.ts';
import {
  type Acceptor,
  ANY_PROMISE,
  acceptedCells,
  type Cluster,
  holdersOf,
  holding,
  idsOf,
  listProposals,
  listUp,
  withAcceptor,
} from './acceptors.ts';
import { findContradiction, mayHaveProposed } from './arguments.ts';
import { proveNewBallot, refuteNewBallots } from './commit.ts';
import type { Context, Inquiry, Proof } from './inquiry.ts';
import { refuteProposal } from './next-ballot.ts';
import { PROMISE } from './rows.ts';

/** An old ballot whose ACCEPT an acceptor would take, and the cluster with the promise that this needs. */
interface LateAccept {
  readonly cluster: Cluster;
  readonly receiver: Acceptor;
  readonly ballot: number;
}

export function askAccept(context: Context, value: string): Inquiry {
  return {
    refute: (cluster) => refuteAccept(cluster, value),
    prove(cluster): Proof | null {
      const proof = proveNewBallot(context, cluster, value);
      return proof ? { ...proof, label: 'Watch it get accepted' } : proveLateAccept(context, cluster, value);
    },
    doubt:
      `An old ballot that the table does not show may have proposed ${value}, and its ACCEPT may still be ` +
      'in flight. We found no such run with our replicas, where each leader accepts its own value at once.',
  };
}

function refuteAccept(cluster: Cluster, value: string): Explanation | null {
  const refutation = refuteNewBallots(cluster, value);
  if (refutation === null || listLateAccepts(cluster, value).length > 0) return null;
  const others = idsOf(listOthers(cluster, value));
  const holders = holding(cluster, value);
  if (others.length === 0)
    return { ...refutation, reason: `${refutation.reason} The others have accepted ${value} already.` };
  return {
    answer: 'no',
    argument: 'promised-higher',
    headline: 'No, not even from a late ACCEPT.',
    reason:
      `${cluster.names(others)} ${plural(others.length, 'has', 'have')} promised a higher ballot than any ` +
      `that can have proposed ${value}. No new ballot can propose it either. ${refutation.reason}`,
    marks: { subject: acceptedCells(holders), refuses: others.map((row) => ({ row, column: PROMISE })) },
    groups: [
      { label: `Accepted ${value}`, value, rows: idsOf(holders) },
      { label: 'Promised a higher ballot', rows: others },
    ],
  };
}

function proveLateAccept({ planner }: Context, given: Cluster, value: string): Proof | null {
  for (const { cluster, receiver, ballot } of listLateAccepts(given, value)) {
    const { id } = receiver;
    const history = planner.plan(cluster, { ballot, value, acceptors: [], receiver: id });
    if (history === null) continue;
    const name = cluster.names([id]);
    const ballotName = cluster.ballotName(ballot);
    const origin = holdersOf(cluster, ballot).length > 0 ? '' : `, which may have proposed ${value},`;
    const why =
      Math.max(receiver.promised, receiver.ballot) > ballot
        ? `Because of the dropped rule, nothing stops ${name} from accepting it.`
        : `${name} has promised no higher ballot, so it accepts ${value}.`;
    return {
      headline: 'Yes, if a message of an old ballot arrives late.',
      reason:
        `The next leader cannot propose ${value}. But suppose that a message of ` +
        `${ballotName}${origin} is still in flight. ${why}`,
      marks: { subject: acceptedCells(holding(cluster, value)), agrees: [{ row: id }] },
      label: 'Watch it get accepted',
      cluster,
      history,
    };
  }
  return null;
}

function listOthers(cluster: Cluster, value: string): readonly Acceptor[] {
  return listUp(cluster).filter((acceptor) => acceptor.value !== value);
}

/** All that no argument rules out. The ballots that the table shows come first. */
function listLateAccepts(given: Cluster, value: string): readonly LateAccept[] {
  const shown = listProposals(given).map(({ ballot }) => ballot);
  const promises = given.acceptors.map(({ promised }) => promised).filter(Number.isFinite);
  const ballots = new Set([...shown.toReversed(), ...promises, 1, ...shown.map((ballot) => ballot + 1)]);
  return [...ballots].flatMap((ballot) =>
    listUp(given).flatMap((acceptor) => {
      if (ballot < lowestAcceptable(given, acceptor) || !matters(given, acceptor, value, ballot)) return [];
      const needsPromise = acceptor.promised === ANY_PROMISE && !ignoresPromises(given);
      const receiver = needsPromise ? { ...acceptor, promised: ballot } : acceptor;
      const cluster = withAcceptor(given, receiver);
      const isPossible = mayHaveProposed(cluster, value, ballot) && findContradiction(cluster) === null;
      return isPossible ? { cluster, receiver, ballot } : [];
    }),
  );
}

/** To accept the same value once more counts only if new leaders may then have to adopt it. */
function matters(cluster: Cluster, acceptor: Acceptor, value: string, ballot: number): boolean {
  if (acceptor.value !== value) return true;
  const raised = withAcceptor(cluster, { ...acceptor, ballot, maxBallot: ballot });
  return ballot > acceptor.ballot && refuteProposal(raised, value) === null;
}

function lowestAcceptable(cluster: Cluster, { promised, ballot }: Acceptor): number {
  if (ignoresPromises(cluster)) return 1;
  const known = promised === ANY_PROMISE ? 0 : promised;
  return Math.max(1, known, cluster.hasBug('promise-not-raised') ? 0 : ballot);
}

function ignoresPromises(cluster: Cluster): boolean {
  return cluster.hasBug('promise-ignored', 'promise-forgotten');
}
