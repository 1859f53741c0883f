/** Which values the next leader may propose. Only acceptors that are up take part in its ballot. */

import { plural } from '../../../../core/text/names.ts';
import { type Explanation, UNKNOWN } from '../../model/situation.ts';
import {
  type Accepted,
  type Acceptor,
  acceptedCells,
  type Cluster,
  hasUnknownBallot,
  holding,
  idsOf,
  isComplete,
  listUp,
  mayHold,
  unusedValue,
} from './acceptors.ts';
import { latestCarrier, trustsReports } from './arguments.ts';
import { againstMajority } from './groups.ts';
import type { Context, Inquiry, Proof } from './inquiry.ts';
import { afterBallot, type Ballot, findMajority } from './plan.ts';

/** @param value null for a value that the leader picks itself */
export function askProposal({ table, planner }: Context, value: string | null): Inquiry {
  function prove(cluster: Cluster): Proof | null {
    const history = planner.plan(cluster);
    const ballot = planNext(cluster, history, [value ?? unusedValue(cluster)]);
    if (ballot === undefined) return null;
    const others = [...cluster.values, unusedValue(cluster)].filter((other) => other !== ballot.value);
    const isOnly = isComplete(table) && planNext(cluster, history, others) === undefined;
    const isAlways = isOnly || cluster.hasBug('reports-ignored');
    const condition = isComplete(table) ? 'depending on which majority answers' : 'that is possible';
    return {
      headline: isAlways ? 'Yes, whichever majority it asks.' : `Yes, ${condition}.`,
      reason: explainChoice(cluster, ballot),
      marks: markBallot(cluster, ballot),
      label: 'Watch the next ballot',
      cluster,
      history,
      future: [ballot],
    };
  }
  return { refute: (cluster) => refuteProposal(cluster, value), prove };
}

export function refuteProposal(cluster: Cluster, value: string | null): Explanation | null {
  const stuck = explainNoMajority(cluster);
  if (stuck !== null) return stuck;
  const rivals = findObstacles(cluster, value);
  if (rivals === null) return null;
  const up = listUp(cluster);
  const overlap = everyMajority(cluster, rivals);
  const rank = cluster.hasBug('lowest-ballot') ? 'lower' : 'higher';
  const isHeld = value !== null && up.some((acceptor) => mayHold(acceptor, value));
  const any = isFullyVisible(cluster) ? `any with ${value}` : `any that can be reported for ${value}`;
  const reason = isHeld
    ? `${overlap}, whose accepted ballot is ${rank} than ${any}. ` +
      `The leader must adopt the value with the ${winningRank(cluster)} ballot.`
    : `${overlap}. The leader may propose its own value only if nobody reports one.`;
  const group = { label: isHeld ? `Report a ${rank} ballot` : 'Report a value', rows: idsOf(rivals) };
  return {
    answer: 'no',
    argument: 'highest-report',
    headline: `No, every majority reports ${value === null ? 'an accepted' : 'another'} value.`,
    reason,
    marks: {
      subject: value === null ? [] : acceptedCells(holding(cluster, value)),
      rival: acceptedCells(rivals),
    },
    groups: againstMajority(cluster, group, up),
  };
}

/** Whether the table shows exactly what the next leader can hear. */
export function isFullyVisible(cluster: Cluster): boolean {
  return isComplete(cluster) && cluster.acceptors.every(({ isDown }) => !isDown);
}

/** Null if a majority is up. */
export function explainNoMajority(cluster: Cluster): Explanation | null {
  const { acceptors, quorum } = cluster;
  if (listUp(cluster).length >= quorum) return null;
  const down = idsOf(acceptors.filter(({ isDown }) => isDown));
  return {
    answer: 'no',
    argument: 'no-quorum-up',
    headline: 'No, too few acceptors are up.',
    reason:
      `A leader needs promises from ${quorum} of the ${acceptors.length} acceptors, ` +
      `but ${cluster.names(down)} ${plural(down.length, 'is', 'are')} down.`,
    marks: { refuses: down.map((row) => ({ row })) },
    groups: againstMajority(cluster, { label: 'Down', rows: down }),
  };
}

/** The acceptors whose reports keep a leader from proposing the value. Null if a majority may avoid them. */
export function findObstacles(cluster: Cluster, value: string | null): readonly Acceptor[] | null {
  if (cluster.hasBug('reports-ignored')) return null;
  const up = listUp(cluster);
  const holders = up.filter((acceptor) => value !== null && mayHold(acceptor, value));
  const obstacles = up.filter((acceptor) => {
    if (value === null || holders.length === 0) return acceptor.ballot > 0 || hasKnownValue(acceptor);
    return acceptor.ballot > 0 && holders.every((holder) => outranks(cluster, acceptor, holder, value));
  });
  return up.length - obstacles.length < cluster.quorum ? obstacles : null;
}

function hasKnownValue({ value }: Acceptor): boolean {
  return value !== '' && value !== UNKNOWN;
}

/** Whether a leader prefers the rival's report to any report of the value that the holder may send. */
function outranks(cluster: Cluster, rival: Acceptor, holder: Acceptor, value: string): boolean {
  if (cluster.hasBug('lowest-ballot')) return rival.ballot < holder.ballot;
  if (rival.ballot > holder.maxBallot) return true;
  if (!hasUnknownBallot(holder) || !trustsReports(cluster)) return false;
  return rival.ballot > latestCarrier(cluster, value, holder.maxBallot + 1);
}

/** A ballot after `earlier` that proposes the first possible one of the values, and that all accept. */
export function planNext(
  cluster: Cluster,
  earlier: readonly Ballot[] | null,
  values: readonly string[],
  held: readonly Accepted[] = listUp(cluster),
): Ballot | undefined {
  const used = [...(earlier ?? []), ...held].map(({ ballot }) => ballot);
  const ballot = Math.max(0, ...used) + cluster.scale;
  for (const value of values) {
    const found = findMajority(cluster, held, value);
    if (found) return { ...found, ballot, value, acceptors: idsOf(held) };
  }
  return undefined;
}

/**
 * If the lowest report wins, reports lose their lead when their acceptors accept again. So a first ballot
 * reaches only the `raised` acceptors, and a second one proposes one of the values.
 */
export function planDetour(
  cluster: Cluster,
  history: readonly Ballot[] | null,
  raised: readonly Acceptor[],
  values: readonly string[],
): readonly Ballot[] {
  const up = listUp(cluster);
  const acceptors = idsOf(raised.filter(({ isDown }) => !isDown));
  for (const value of cluster.hasBug('lowest-ballot') ? cluster.values : []) {
    const next = planNext(cluster, history, [value]);
    const majority = findMajority(cluster, up, value, acceptors);
    if (next === undefined || majority === null) continue;
    const first = { ...next, ...majority, acceptors };
    const second = planNext(cluster, [first], values, afterBallot(up, first));
    if (second) return [first, second];
  }
  return [];
}

export function explainChoice(cluster: Cluster, { voters, report, value }: Ballot): string {
  const start = `Suppose that a leader hears from ${cluster.names(voters)}.`;
  if (report !== undefined)
    return (
      `${start} Their ${winningRank(cluster)} report is from ${cluster.ballotName(report.ballot)}, ` +
      `so it must propose ${value}.`
    );
  const why = cluster.hasBug('reports-ignored') ? 'It ignores all reports' : 'Nobody reports a value';
  const name = cluster.values.includes(value) ? value : 'a new value';
  return `${start} ${why}, so it is free to propose ${name}.`;
}

export function markBallot(cluster: Cluster, { value, voters }: Ballot): NonNullable<Explanation['marks']> {
  return { subject: acceptedCells(holding(cluster, value)), agrees: voters.map((row) => ({ row })) };
}

export function everyMajority(cluster: Cluster, members: readonly Accepted[]): string {
  const majority = cluster.acceptors.some(({ isDown }) => isDown) ? 'majority that is up' : 'majority';
  const names = cluster.names(idsOf(members));
  return `Every ${majority} includes ${plural(members.length, names, `one of ${names}`)}`;
}

function winningRank(cluster: Cluster): string {
  return cluster.hasBug('lowest-ballot') ? 'lowest' : 'highest';
}
