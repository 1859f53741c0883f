/** The state of the acceptors for one slot, as far as the table gives it. */

import { letterOfNumber } from '../../../../core/text/letters.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { isPlanted } from '../../../../protocols/paxos/rules.ts';
import type { StatedOutcome } from '../../model/outcomes.ts';
import { type Place, UNKNOWN } from '../../model/situation.ts';
import { BALLOT, VALUE } from './rows.ts';

/** An acceptor that has accepted nothing has ballot 0 and an empty value. */
export interface Accepted {
  readonly id: ReplicaId;
  readonly ballot: number;
  readonly value: string;
}

/** Its value may be UNKNOWN. If its ballot is unknown, `ballot` is 0 and `maxBallot` is higher. */
export interface Acceptor extends Accepted {
  readonly promised: number;
  /** The highest ballot that it may have accepted. */
  readonly maxBallot: number;
  readonly isDown: boolean;
}

/** The user says that this acceptor started this ballot. */
export interface Leader {
  readonly id: ReplicaId;
  readonly ballot: number;
  /** It has not given up that ballot yet. */
  readonly isCurrent: boolean;
}

/** A promise that the user did not give. The planner may choose any. */
export const ANY_PROMISE = Number.POSITIVE_INFINITY;

/** Its ballots are those of the replicas, which need whole numbers above 0. */
export interface Cluster {
  readonly acceptors: readonly Acceptor[];
  readonly quorum: number;
  readonly leaders: readonly Leader[];
  readonly outcomes: readonly StatedOutcome[];
  /** The known values, in the order of the rows, and then those that are said to be chosen. */
  readonly values: readonly string[];
  /** Ballots such as 3.1 are multiplied by 10. */
  readonly scale: 1 | 10;
  /** If the user's first ballot is 0, then 1 is added to all of them. */
  readonly offset: 0 | 1;
  hasBug(...bugs: readonly Parameters<typeof isPlanted>[1][]): boolean;
  /** The user's names for these acceptors, as a list in words. */
  names(ids: readonly ReplicaId[]): string;
  /** Puts S5 first for ballot 4.5, because the digit after the dot usually names the proposer. */
  ownerFirst(ids: readonly ReplicaId[], ballot: number): readonly ReplicaId[];
  /** A ballot as the user writes it, such as "3.1". */
  ballotText(ballot: number): string;
  /** For example, "ballot 3.1". */
  ballotName(ballot: number): string;
}

/** Puts acceptors into a cluster. A ballot has one value, so an unknown value may follow from another row. */
export function withAcceptors(cluster: Cluster, given: readonly Acceptor[]): Cluster {
  const acceptors = given.map((acceptor) => {
    if (acceptor.value !== UNKNOWN || acceptor.ballot === 0 || cluster.hasBug('promise-forgotten'))
      return acceptor;
    const known = given.find(({ ballot, value }) => ballot === acceptor.ballot && value !== UNKNOWN);
    return { ...acceptor, value: known?.value ?? UNKNOWN };
  });
  const chosen = cluster.outcomes.flatMap(({ value = '', isDenied }) => (isDenied ? [] : { value }));
  return { ...cluster, acceptors, values: valuesOf([...acceptors, ...chosen]) };
}

export function withAcceptor(cluster: Cluster, acceptor: Acceptor): Cluster {
  return withAcceptors(cluster, cluster.acceptors.with(acceptor.id, acceptor));
}

export function hasUnknownBallot({ ballot, maxBallot }: Acceptor): boolean {
  return ballot < maxBallot;
}

/** Whether we know what every acceptor has accepted. Promises may still be unknown. */
export function isComplete({ acceptors }: Cluster): boolean {
  return acceptors.every((acceptor) => !hasUnknownBallot(acceptor) && acceptor.value !== UNKNOWN);
}

export function mayHold(acceptor: Acceptor, value: string): boolean {
  return acceptor.value === value || acceptor.value === UNKNOWN;
}

export function listUp({ acceptors }: Cluster): readonly Acceptor[] {
  return acceptors.filter(({ isDown }) => !isDown);
}

export function valuesOf(accepted: readonly Pick<Accepted, 'value'>[]): readonly string[] {
  return [...new Set(accepted.map(({ value }) => value))].filter((value) => value && value !== UNKNOWN);
}

/** The name of a value that the table does not show. */
export function unusedValue({ values, acceptors, names }: Cluster): string {
  const letters = acceptors.map(({ id }) => names([id])).filter(({ length }) => length === 1);
  const taken = [...values, ...letters];
  return letterOfNumber(taken.length, taken);
}

/** The table's other values, and one that stands for all those that it does not show. */
export function otherValues(cluster: Cluster, value: string): readonly string[] {
  return [...cluster.values.filter((other) => other !== value), unusedValue(cluster)];
}

export function idsOf(accepted: readonly Accepted[]): readonly ReplicaId[] {
  return accepted.map(({ id }) => id);
}

export function acceptedCells(accepted: readonly Accepted[]): readonly Place[] {
  return accepted.flatMap(({ id }) => [BALLOT, VALUE].map((column) => ({ row: id, column })));
}

/** One acceptor for each ballot that is still accepted somewhere, from the lowest ballot to the highest. */
export function listProposals({ acceptors }: Cluster): readonly Accepted[] {
  const byBallot = new Map(acceptors.map((acceptor) => [acceptor.ballot, acceptor]));
  return [...byBallot.values()].filter(({ ballot }) => ballot > 0).sort((a, b) => a.ballot - b.ballot);
}

export function holdersOf({ acceptors }: Cluster, ballot: number): readonly Acceptor[] {
  return acceptors.filter((acceptor) => acceptor.ballot === ballot);
}

export function holding({ acceptors }: Cluster, value: string): readonly Acceptor[] {
  return acceptors.filter((acceptor) => acceptor.value === value);
}

/** The proposal that a majority holds in one ballot, if there is one. */
export function findChosen(cluster: Cluster): Accepted | undefined {
  return listProposals(cluster).find(
    ({ ballot, value }) =>
      holdersOf(cluster, ballot).filter((holder) => holder.value === value).length >= cluster.quorum,
  );
}

/** The paper's wording allows a promise below the accepted ballot, but our acceptors need a bug for that. */
export function findLowPromise(cluster: Cluster): Acceptor | undefined {
  if (cluster.hasBug('promise-not-raised', 'promise-forgotten')) return undefined;
  return cluster.acceptors.find(({ promised, ballot }) => promised < ballot);
}

/** Our leaders are the first to promise and to accept their own ballots, which the paper does not require. */
export function findAbsentLeader(cluster: Cluster): Leader | undefined {
  return cluster.leaders.find(({ id, ballot }) => {
    const { promised = 0, maxBallot = 0 } = cluster.acceptors[id] ?? {};
    return promised < ballot || (maxBallot < ballot && holdersOf(cluster, ballot).length > 0);
  });
}
