/**
 * The arguments that a state cannot occur in the Paxos of the paper (§2.2). They hold whoever owns a ballot,
 * whether or not proposers are acceptors, and whether or not an accepted ballot is recorded as a promise.
 * They also hold however unknown cells are filled in, because such a cell never counts against a ballot.
 */

import { formatCount, joinWithAnd, plural } from '../../../../core/text/names.ts';
import { type Explanation, type Place, UNKNOWN } from '../../model/situation.ts';
import {
  type Accepted,
  type Acceptor,
  acceptedCells,
  type Cluster,
  findChosen,
  holdersOf,
  idsOf,
  listProposals,
  valuesOf,
} from './acceptors.ts';
import { againstMajority } from './groups.ts';
import { PROMISE } from './rows.ts';

export function findContradiction(cluster: Cluster): Explanation | null {
  // A proposer that forgets its promise can even use a ballot twice.
  if (cluster.hasBug('promise-forgotten')) return null;
  const checks = [
    twoValues,
    tooFewPromises,
    ...(trustsReports(cluster) ? [chosenReplaced, tooManyValues, otherValueReported] : []),
  ];
  const proposals = listProposals(cluster);
  return (
    checks.flatMap((check) => proposals.flatMap((proposal) => check(cluster, proposal) ?? []))[0] ?? null
  );
}

/** Whether all rules hold that make a leader adopt a chosen value (invariant P2c). */
export function trustsReports(cluster: Cluster): boolean {
  return !cluster.hasBug(
    'reports-ignored',
    'lowest-ballot',
    'promise-ignored',
    'promise-not-raised',
    'promise-forgotten',
  );
}

function twoValues(cluster: Cluster, proposal: Accepted): Explanation | null {
  const other = holdersOf(cluster, proposal.ballot).find(({ value }) => value !== proposal.value);
  if (other === undefined) return null;
  return {
    answer: 'no',
    argument: 'one-value',
    headline: 'No, a ballot has only one value.',
    reason:
      `In ${cluster.ballotName(proposal.ballot)}, ${cluster.names([other.id])} accepted ${other.value} ` +
      `and ${cluster.names([proposal.id])} accepted ${proposal.value}. But each ballot belongs to one ` +
      'proposer, which sends the same value to everyone.',
    marks: { clash: acceptedCells([other, proposal]) },
  };
}

function tooFewPromises(cluster: Cluster, { ballot }: Accepted): Explanation | null {
  const { acceptors, quorum } = cluster;
  const absent = acceptors.filter((acceptor) => !mayHavePromised(acceptor, ballot));
  if (acceptors.length - absent.length >= quorum) return null;
  return {
    answer: 'no',
    argument: 'no-majority',
    headline: `No, a majority never promised ${cluster.ballotName(ballot)}.`,
    reason:
      `${cluster.names(idsOf(holdersOf(cluster, ballot)))} accepted ${cluster.ballotName(ballot)}. ` +
      `${promisesNeeded(cluster)} ${neverPromised(cluster, absent)}`,
    marks: { clash: [...acceptedCells(holdersOf(cluster, ballot)), ...promiseCells(absent)] },
    groups: againstMajority(cluster, {
      label: `Never promised ${cluster.ballotName(ballot)}`,
      rows: idsOf(absent),
    }),
  };
}

function chosenReplaced(cluster: Cluster, { ballot, value }: Accepted): Explanation | null {
  const chosen = findChosen(cluster);
  if (chosen === undefined || chosen.ballot > ballot || chosen.value === value) return null;
  if (chosen.value === UNKNOWN || value === UNKNOWN) return null;
  const holders = holdersOf(cluster, chosen.ballot);
  return {
    answer: 'no',
    argument: 'chosen-stays',
    headline: `No, ${chosen.value} was already chosen.`,
    reason:
      `${cluster.names(idsOf(holders))} accepted ${chosen.value} in ${cluster.ballotName(chosen.ballot)}. ` +
      `Every majority includes one of them, so all higher ballots propose ${chosen.value} (invariant P2b). ` +
      `But ${cluster.ballotName(ballot)} has ${value}.`,
    marks: { clash: acceptedCells([...holders, ...holdersOf(cluster, ballot)]) },
    groups: againstMajority(cluster, {
      label: `Accepted ${chosen.value}`,
      value: chosen.value,
      rows: idsOf(holders),
    }),
  };
}

function tooManyValues({ acceptors, quorum }: Cluster): Explanation | null {
  const values = valuesOf(acceptors);
  const others = acceptors.length - quorum;
  // With two acceptors, the next argument gives a simpler reason.
  if (others === 0 || values.length <= others + 1) return null;
  return {
    answer: 'no',
    argument: 'too-many-values',
    headline: 'No, the acceptors hold too many different values.',
    reason:
      'A leader may pick its own value only if a majority reports nothing (invariant P2c). The last time ' +
      `that happened, the rest held at most ${formatCount(others, 'other value')}. Every higher ballot ` +
      'only repeats a reported value.',
    marks: { clash: acceptedCells(acceptors.filter(({ value }) => values.includes(value))) },
  };
}

function otherValueReported(cluster: Cluster, { ballot, value }: Accepted): Explanation | null {
  if (value === UNKNOWN) return null;
  const earlier = latestCarrier(cluster, value, ballot);
  if (mayCarry(cluster, ballot, earlier)) return null;
  const absent = cluster.acceptors.filter((acceptor) => !mayHavePromised(acceptor, ballot));
  const rivals = cluster.acceptors.filter(
    (acceptor) => mayHavePromised(acceptor, ballot) && reportsRival(acceptor, ballot, earlier),
  );
  const reports = rivals.map(
    (rival) => `${cluster.names([rival.id])} (${rival.value} in ${cluster.ballotName(rival.ballot)})`,
  );
  return {
    answer: 'no',
    argument: 'highest-report',
    headline: `No, ${cluster.ballotName(ballot)} could not have proposed ${value}.`,
    reason: [
      promisesNeeded(cluster),
      ...(absent.length > 0 ? [neverPromised(cluster, absent)] : []),
      `So it heard from ${plural(rivals.length, '', 'at least one of ')}${joinWithAnd(reports)}.`,
      'It had to adopt the report with the highest ballot (invariant P2c), and no ballot in between could',
      `have proposed ${value}.`,
    ].join(' '),
    marks: { clash: [...acceptedCells([...holdersOf(cluster, ballot), ...rivals]), ...promiseCells(absent)] },
    groups: againstMajority(
      cluster,
      { label: 'Reported another value', rows: idsOf(rivals) },
      cluster.acceptors.filter((acceptor) => !absent.includes(acceptor)),
    ),
  };
}

/** Whether this ballot may have proposed the value, even if no acceptor has accepted it. */
export function mayHaveProposed(cluster: Cluster, value: string, ballot: number): boolean {
  if (cluster.hasBug('promise-forgotten')) return true;
  const [holder] = holdersOf(cluster, ballot);
  if (holder !== undefined && holder.value !== UNKNOWN) return holder.value === value;
  return mayCarry(cluster, ballot, trustsReports(cluster) ? latestCarrier(cluster, value, ballot) : ballot);
}

/**
 * The latest ballot below `limit` that may have proposed the value, or 0. It may have left no trace. Of the
 * numbers between two accepted ballots, the lowest stands for all, because it can get the most promises.
 */
export function latestCarrier(cluster: Cluster, value: string, limit: number): number {
  let latest = 0;
  for (const proposal of listProposals(cluster).filter(({ ballot }) => ballot < limit)) {
    const next = proposal.ballot + 1;
    const isFree = next < limit && holdersOf(cluster, next).length === 0;
    const mayMatch = proposal.value === UNKNOWN && mayCarry(cluster, proposal.ballot, latest);
    if (proposal.value === value || mayMatch) latest = proposal.ballot;
    else if (isFree && mayCarry(cluster, next, latest)) latest = next;
  }
  return latest;
}

/** Whether a majority may have let `ballot` propose a value that was last proposed in ballot `earlier`. */
function mayCarry({ acceptors, quorum }: Cluster, ballot: number, earlier: number): boolean {
  const promisers = acceptors.filter((acceptor) => mayHavePromised(acceptor, ballot));
  return promisers.filter((acceptor) => !reportsRival(acceptor, ballot, earlier)).length >= quorum;
}

function mayHavePromised(acceptor: Acceptor, ballot: number): boolean {
  return Math.max(acceptor.promised, acceptor.ballot) >= ballot;
}

/** An acceptor takes no lower ballot after a promise, so it reported what it still holds. */
function reportsRival(acceptor: Acceptor, ballot: number, earlier: number): boolean {
  return earlier < acceptor.ballot && acceptor.ballot < ballot;
}

function promisesNeeded({ acceptors, quorum }: Cluster): string {
  return `Its proposer needed promises from ${quorum} of the ${acceptors.length} acceptors.`;
}

function neverPromised(cluster: Cluster, absent: readonly Acceptor[]): string {
  return `${cluster.names(idsOf(absent))} never promised such a high ballot.`;
}

function promiseCells(acceptors: readonly Acceptor[]): readonly Place[] {
  return acceptors.map(({ id }) => ({ row: id, column: PROMISE }));
}
