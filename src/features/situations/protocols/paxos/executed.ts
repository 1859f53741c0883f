/**
 * Whether a value may already have been chosen. A majority must then have accepted it in one ballot. The
 * table need not show that, because later ballots may have overwritten these acceptances.
 */
import { type Explanation, UNKNOWN } from '../../model/situation.ts';
import {
  type Acceptor,
  acceptedCells,
  type Cluster,
  hasUnknownBallot,
  holdersOf,
  holding,
  idsOf,
  listProposals,
  mayHold,
} from './acceptors.ts';
import { latestCarrier, trustsReports } from './arguments.ts';
import { againstMajority } from './groups.ts';
import type { Context, Inquiry, Proof } from './inquiry.ts';

export function askExecuted(context: Context, value: string): Inquiry {
  return {
    refute: (cluster) => refuteExecuted(cluster, value),
    prove: (cluster) => proveExecuted(context, cluster, value),
  };
}

export function refuteExecuted(cluster: Cluster, value: string): Explanation | null {
  const { acceptors, quorum } = cluster;
  const floor = findFloor(cluster, value);
  const outsiders = acceptors.filter((acceptor) => !mayHaveChosen(cluster, acceptor, value, floor));
  if (acceptors.length - outsiders.length >= quorum) return null;
  const holders = holding(cluster, value);
  const rivals = floor > 0 ? holdersOf(cluster, floor) : [];
  const refusal = {
    answer: 'no',
    argument: 'never-chosen',
    headline: 'No, it has not been chosen.',
  } as const;
  const marks = { subject: acceptedCells(holders), rival: acceptedCells(rivals) };
  const earlier = explainFloor(cluster, value, floor);
  if (outsiders.length === acceptors.length)
    return {
      ...refusal,
      reason: `${earlier} No acceptor can have accepted ${value} in a higher ballot.`,
      marks,
      groups: [
        { label: `Accepted ${value}`, value, rows: idsOf(holders) },
        { label: `Accepted ${cluster.ballotName(floor)}`, rows: idsOf(rivals) },
      ],
    };
  const rows = idsOf(outsiders);
  const needs = `${quorum} of the ${acceptors.length} acceptors must accept it in one ballot`;
  const absence = `but ${cluster.names(rows)} cannot have done so.`;
  const after = floor > 0 ? ` after ${cluster.ballotName(floor)}` : '';
  return {
    ...refusal,
    reason:
      floor > 0
        ? `${earlier} To choose it later, ${needs}, ${absence}`
        : `To choose ${value}, ${needs}, ${absence}`,
    marks: { ...marks, refuses: rows.map((row) => ({ row })) },
    groups: againstMajority(cluster, { label: `Did not accept ${value}${after}`, rows }),
  };
}

function explainFloor(cluster: Cluster, value: string, floor: number): string {
  const ballot = cluster.ballotName(floor);
  if (!trustsReports(cluster)) return `All ballots up to ${ballot} have other values.`;
  const rival = holdersOf(cluster, floor)[0]?.value;
  return (
    `If ${value} had been chosen before ${ballot}, that ballot could not have proposed ${rival} ` +
    '(invariant P2b).'
  );
}

/** The value was not chosen in this ballot or in a lower one. */
function findFloor(cluster: Cluster, value: string): number {
  const rivals = listProposals(cluster).filter((other) => ![value, UNKNOWN].includes(other.value));
  if (trustsReports(cluster)) return rivals.at(-1)?.ballot ?? 0;
  if (cluster.hasBug('promise-ignored', 'promise-not-raised', 'promise-forgotten')) return 0;
  // Accepted ballots still never decrease, and each has one value.
  return rivals.findLast(({ ballot }, index) => ballot === index + 1)?.ballot ?? 0;
}

function mayHaveChosen(cluster: Cluster, acceptor: Acceptor, value: string, floor: number): boolean {
  if (acceptor.maxBallot <= floor) return false;
  if (!trustsReports(cluster)) return true;
  if (!mayHold(acceptor, value)) return false;
  return (
    floor === 0 ||
    !hasUnknownBallot(acceptor) ||
    latestCarrier(cluster, value, acceptor.maxBallot + 1) > floor
  );
}

export function proveExecuted(
  { planner }: Pick<Context, 'planner'>,
  cluster: Cluster,
  value: string,
): Proof | null {
  for (const ballot of listCandidates(cluster, value)) {
    const able = cluster.acceptors.filter((acceptor) => acceptor.ballot >= ballot);
    if (able.length < cluster.quorum) continue;
    const majority = able.toSorted((a, b) => a.ballot - b.ballot).slice(0, cluster.quorum);
    const acceptors = idsOf(majority).toSorted();
    const history = planner.plan(cluster, { ballot, value, acceptors });
    if (history === null) continue;
    const moved = idsOf(majority.filter((acceptor) => acceptor.ballot > ballot)).toSorted();
    const accepted = `accepted ${value} in ${cluster.ballotName(ballot)}`;

    return {
      headline: `Yes, in ${cluster.ballotName(ballot)}.`,
      reason:
        moved.length > 0
          ? `${cluster.names(acceptors)} may have ${accepted}, and its leader may have executed it. ` +
            `The table does not show that, because ${cluster.names(moved)} then accepted a higher ballot.`
          : `${cluster.names(acceptors)} ${accepted}, so it is chosen. Its leader may have learned that.`,
      marks: { subject: acceptedCells(majority) },
      label: 'Watch it get executed',
      cluster,
      history: history.map((planned) =>
        planned.ballot === ballot ? { ...planned, isLearned: true } : planned,
      ),
    };
  }
  return null;
}

/** The ballots that may have chosen the value, from the highest. With a bug, the table need not show them. */
function listCandidates(cluster: Cluster, value: string): readonly number[] {
  const proposals = listProposals(cluster);
  const shown = proposals.filter((proposal) => proposal.value === value).map(({ ballot }) => ballot);
  const following = [1, ...proposals.map(({ ballot }) => ballot + 1)];
  const hidden = following.filter(
    (ballot) => !trustsReports(cluster) && holdersOf(cluster, ballot).length === 0,
  );
  const floor = findFloor(cluster, value);
  return [...shown.toReversed(), ...hidden.toReversed()].filter((ballot) => ballot > floor);
}
