/**
 * Whether a value can still be lost, which means that another one is chosen. If every majority yields the
 * same value, a further ballot only adds reports of that value above all rivals. By induction, the value is
 * then safe under any sequence of ballots.
 */
import type { Explanation } from '../../model/situation.ts';
import {
  type Acceptor,
  acceptedCells,
  type Cluster,
  findChosen,
  holdersOf,
  holding,
  idsOf,
  isComplete,
  listUp,
  otherValues,
} from './acceptors.ts';
import { proveExecuted, refuteExecuted } from './executed.ts';
import { againstMajority } from './groups.ts';
import type { Context, Inquiry, Proof } from './inquiry.ts';
import {
  everyMajority,
  explainChoice,
  explainNoMajority,
  findObstacles,
  isFullyVisible,
  planDetour,
  planNext,
} from './next-ballot.ts';

export function askLoss(context: Context, value: string): Inquiry {
  const { table } = context;
  const stuck = explainNoMajority(table);
  if (stuck !== null) return askEarlierLoss(context, value, stuck);
  const doubt = `The next leader must propose ${value}, but for later ones we need a rule that is dropped.`;
  return {
    refute: (cluster) => refuteLoss(cluster, value),
    prove: (cluster) => proveLoss(context, cluster, value),
    doubt: isComplete(table) && mayRevive(table) ? doubt : undefined,
  };
}

/** Without a majority nothing more is chosen, but another value may have been chosen before the crashes. */
function askEarlierLoss(context: Context, value: string, stuck: Explanation): Inquiry {
  return {
    refute: (cluster) =>
      otherValues(cluster, value).every((other) => refuteExecuted(cluster, other)) ? stuck : null,
    prove(cluster): Proof | null {
      for (const other of otherValues(cluster, value)) {
        const proof = proveExecuted(context, cluster, other);
        if (proof) return { ...proof, headline: `Yes, ${other} may have been chosen before the crashes.` };
      }
      return null;
    },
  };
}

function proveLoss({ table, planner }: Context, cluster: Cluster, value: string): Proof | null {
  const history = planner.plan(cluster);
  const holders = holding(cluster, value);
  const others = otherValues(cluster, value);
  const direct = planNext(cluster, history, others);
  const future = direct ? [direct] : planDetour(cluster, history, holders, others);
  const last = future.at(-1);
  if (last === undefined) return null;
  const isMajority = holding(table, value).length >= cluster.quorum;
  return {
    headline: isMajority ? 'Yes, although a majority has accepted it.' : 'Yes, another value can be chosen.',
    reason: [
      isMajority && !findChosen(cluster) && 'A value is chosen only if a majority accepts it in one ballot.',
      !direct && `First, another ballot raises all reports of ${value} above those of ${last.value}.`,
      explainChoice(cluster, last),
      `That value then replaces ${value}.`,
    ]
      .filter(Boolean)
      .join(' '),
    marks: {
      subject: acceptedCells(holders),
      rival: acceptedCells(holding(cluster, last.value)),
      agrees: last.voters.map((row) => ({ row })),
    },
    label: 'Watch it get lost',
    cluster,
    history,
    future,
  };
}

function refuteLoss(cluster: Cluster, value: string): Explanation | null {
  const rivals = listUp(cluster).filter((other) => other.value !== '' && other.value !== value);
  if (rivals.length > 0 && mayRevive(cluster)) return null;
  // The strongest rival has the fewest obstacles, and these stop all other values too.
  let newest: readonly Acceptor[] = cluster.acceptors;
  for (const other of otherValues(cluster, value)) {
    const obstacles = findObstacles(cluster, other);
    if (obstacles === null) return null;
    if (obstacles.length <= newest.length) newest = obstacles;
  }
  const chosen = findChosen(cluster);
  const isChosen = chosen?.value === value;
  const witnesses = isChosen ? holdersOf(cluster, chosen.ballot).filter(({ isDown }) => !isDown) : newest;
  const group = { label: `Accepted ${value}`, value, rows: idsOf(witnesses) };
  return {
    answer: 'no',
    argument: isChosen ? 'chosen-stays' : 'highest-report',
    headline: isChosen
      ? `No, it was chosen in ${cluster.ballotName(chosen.ballot)}.`
      : 'No, every leader must adopt it.',
    reason:
      `${everyMajority(cluster, witnesses)}, who accepted ${value}, and no other value ` +
      `${describeRivals(cluster, rivals)}. So the next leader proposes ` +
      `${value}, and the same holds after every further ballot.` +
      (isChosen ? '' : ' This assumes that no old ACCEPT is still in flight.'),
    marks: {
      subject: acceptedCells(witnesses),
      rival: acceptedCells(rivals.filter(({ ballot }) => ballot > 0)),
    },
    groups: againstMajority(cluster, group, listUp(cluster)),
  };
}

function describeRivals(cluster: Cluster, rivals: readonly Acceptor[]): string {
  if (!isFullyVisible(cluster)) return 'can be reported with a higher ballot';
  return rivals.length > 0 ? 'has a higher ballot' : 'is accepted anywhere';
}

/** With these bugs, a value that the next leader cannot propose may come back later. */
function mayRevive(cluster: Cluster): boolean {
  return cluster.hasBug('lowest-ballot', 'promise-ignored', 'promise-forgotten', 'promise-not-raised');
}
