/** The ways to fill in the unknown cells of a table, and the words for one of them. */

import { joinWithAnd, plural } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { UNKNOWN } from '../../model/situation.ts';
import {
  type Acceptor,
  ANY_PROMISE,
  type Cluster,
  hasUnknownBallot,
  unusedValue,
  withAcceptor,
  withAcceptors,
} from './acceptors.ts';
import type { Ballot } from './plan.ts';

/** Every way to say what one more acceptor has accepted. Rows that are partly known come first. */
export function fillNextRow(cluster: Cluster): readonly Cluster[] {
  const { acceptors } = cluster;
  const acceptor =
    acceptors.find((row) => row.value === UNKNOWN && !hasUnknownBallot(row)) ??
    acceptors.find((row) => row.value !== UNKNOWN && hasUnknownBallot(row)) ??
    acceptors.find(hasUnknownBallot);
  if (acceptor === undefined) return [];
  const values = acceptor.value === UNKNOWN ? [...cluster.values, unusedValue(cluster)] : [acceptor.value];
  const ballots = hasUnknownBallot(acceptor) ? listBallots(cluster, acceptor.maxBallot) : [acceptor.ballot];
  const choices = ballots.flatMap((ballot) => values.map((value) => ({ ballot, value })));
  if (acceptor.value === UNKNOWN && hasUnknownBallot(acceptor)) choices.unshift({ ballot: 0, value: '' });
  return choices.map((choice) => withAcceptor(cluster, { ...acceptor, ...choice, maxBallot: choice.ballot }));
}

/**
 * The arguments depend only on the order of the ballots, and on whether a number is free between two of
 * them. So two numbers for each unknown ballot, after each number in the table, stand for all others.
 */
function listBallots({ acceptors }: Cluster, maxBallot: number): readonly number[] {
  const known = [0, ...acceptors.flatMap(({ promised, ballot }) => [promised, ballot])];
  const steps = [...Array(2 * acceptors.filter(hasUnknownBallot).length + 1).keys()];
  const numbers = new Set(
    known.filter(Number.isFinite).flatMap((start) => steps.map((step) => start + step)),
  );
  return [...numbers].filter((ballot) => ballot > 0 && ballot <= maxBallot).sort((a, b) => a - b);
}

/** Gives each acceptor whose promise is unknown the lowest one that the history needs. */
export function fillPromises(cluster: Cluster, history: readonly Ballot[]): Cluster {
  function findPromise({ id, ballot: accepted }: Acceptor): number {
    const isLate = history.some(({ late }) => late?.includes(id));
    if (isLate && !cluster.hasBug('promise-ignored')) return accepted;
    const promised = history.findLast(({ voters }) => voters.includes(id))?.ballot ?? 0;
    return cluster.hasBug('promise-not-raised') ? promised : Math.max(promised, accepted);
  }
  const acceptors = cluster.acceptors.map((acceptor) =>
    acceptor.promised === ANY_PROMISE ? { ...acceptor, promised: findPromise(acceptor) } : acceptor,
  );
  return withAcceptors(cluster, acceptors);
}

/** For example, "R1 and R2 have promised ballot 3". Cells that hold nothing are named only on request. */
export function describeFilling(table: Cluster, filled: Cluster, namesNothing: boolean): string {
  const rowsByPhrase = new Map<string, readonly ReplicaId[]>();
  for (const acceptor of filled.acceptors) {
    const phrase = describeRow(table, acceptor, namesNothing);
    if (phrase) rowsByPhrase.set(phrase, [...(rowsByPhrase.get(phrase) ?? []), acceptor.id]);
  }
  const clauses = [...rowsByPhrase].map(
    ([phrase, ids]) => `${table.names(ids)} ${plural(ids.length, 'has', 'have')} ${phrase}`,
  );

  return clauses.length < 2 ? clauses.join() : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}`;
}

function describeRow(table: Cluster, acceptor: Acceptor, namesNothing: boolean): string {
  const { id, promised, ballot, maxBallot, value } = acceptor;
  const given = table.acceptors[id] ?? acceptor;
  const phrases: string[] = [];
  if (promised !== given.promised && promised > ballot)
    phrases.push(`promised ${table.ballotName(promised)}`);
  if (maxBallot !== given.maxBallot || ballot !== given.ballot || value !== given.value) {
    if (ballot > 0) phrases.push(`accepted ${value} in ${table.ballotName(ballot)}`);
    else if (namesNothing) phrases.push('accepted nothing');
  }
  return joinWithAnd(phrases);
}
