/**
 * Plans a history of whole ballots, in ascending order, that ends in the given state. Some states need
 * acceptances that were overwritten later, so the search allows more and more of those.
 */
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import {
  type Accepted,
  type Acceptor,
  ANY_PROMISE,
  type Cluster,
  findAbsentLeader,
  findLowPromise,
  holdersOf,
  idsOf,
  listProposals,
  valuesOf,
} from './acceptors.ts';

/** A majority of promises, and the report that its leader must adopt, if any. */
export interface Majority {
  readonly leader: ReplicaId;
  readonly voters: readonly ReplicaId[];
  readonly report?: Accepted | undefined;
}

/** A ballot that ends in phase 1 has an empty value, and no acceptors. */
export interface Ballot extends Majority {
  readonly ballot: number;
  readonly value: string;
  readonly acceptors: readonly ReplicaId[];
  /** These get the ACCEPT after all other ballots, which works only with a planted bug. */
  readonly late?: readonly ReplicaId[];
  /** Its leader learns that the value is chosen, and executes it. */
  readonly isLearned?: true;
  /**
   * This acceptor accepts the value only after the situation is reached. If the ballot has no acceptors, its
   * leader waits for the promises until then.
   */
  readonly receiver?: ReplicaId | undefined;
}

/** A ballot that the history must contain, with at least these acceptors. */
export type Demand = Pick<Ballot, 'ballot' | 'value' | 'acceptors' | 'receiver'>;

export interface Planner {
  /** Null if the search finds no history, which proves nothing. The cluster must be complete. */
  plan(cluster: Cluster, demand?: Demand): readonly Ballot[] | null;
  /** The number of steps that all searches have taken. */
  tried(): number;
}

const MAX_DETOURS = 8;
const MAX_TRIES = 50_000;
const TRIES_PER_REPORT = 5_000;

export function createPlanner(onProgress: (tried: number) => void): Planner {
  const histories = new WeakMap<Cluster, readonly Ballot[] | null>();
  let tried = 0;
  function countTry(): void {
    if (++tried % TRIES_PER_REPORT === 0) onProgress(tried);
  }
  function plan(cluster: Cluster, demand?: Demand): readonly Ballot[] | null {
    if (isBeyondPlans(cluster)) return null;
    if (demand) return planHistory(cluster, demand, countTry);
    if (!histories.has(cluster)) histories.set(cluster, planHistory(cluster, undefined, countTry));
    return histories.get(cluster) ?? null;
  }
  return { plan, tried: () => tried };
}

/** No plan leaves a promise too low, or uses a ballot for two values, as a forgetful proposer can. */
export function isBeyondPlans(cluster: Cluster): boolean {
  if (findLowPromise(cluster) || findAbsentLeader(cluster)) return true;
  return listProposals(cluster).some(({ ballot }) => valuesOf(holdersOf(cluster, ballot)).length > 1);
}

function planHistory(
  cluster: Cluster,
  demand: Demand | undefined,
  onTry: () => void,
): readonly Ballot[] | null {
  const numbers = ballotNumbers(cluster, demand);
  const failed = new Map<string, number>();
  let tries = 0;
  function search(index: number, held: readonly Accepted[], budget: number): readonly Ballot[] | null {
    const number = numbers[index];
    if (number === undefined) return [];
    const key = `${index} ${held.map(({ ballot, value }) => `${ballot} ${value}`)}`;
    if ((failed.get(key) ?? -1) >= budget || ++tries > MAX_TRIES) return null;
    onTry();
    const willing = held.filter((accepted) => canPromise(cluster, accepted, number));
    if (isDeadEnd(cluster, willing, number)) return null;
    const isOptional = holdersOf(cluster, number).length === 0 && number !== demand?.ballot;
    const skipped = isOptional && search(index + 1, held, budget);
    if (skipped) return skipped;
    for (const [ballot, detours] of possibleBallots(cluster, willing, number, budget, demand)) {
      const rest = search(index + 1, afterBallot(held, ballot), budget - detours);
      if (rest !== null) return [ballot, ...rest];
    }
    failed.set(key, budget);
    return null;
  }
  const start = cluster.acceptors.map(({ id }) => ({ id, ballot: 0, value: '' }));
  for (let budget = 0; budget <= MAX_DETOURS; budget++) {
    const ballots = search(0, start, budget);
    if (ballots !== null) return withPromises(cluster, ballots);
  }
  return null;
}

/** The accepted ballots, and after each of them a number for every other value that comes later. */
function ballotNumbers(cluster: Cluster, demand: Demand | undefined): readonly number[] {
  const proposals = [...listProposals(cluster), ...(demand ? [demand] : [])].sort(
    (a, b) => a.ballot - b.ballot,
  );
  const numbers = proposals.flatMap(({ ballot, value }, index, all) => {
    const rivals = valuesOf(all.slice(index)).filter((other) => other !== value);
    return [ballot, ...rivals.map((_, step) => ballot + 1 + step)];
  });
  // Where the lowest report wins, a ballot below all others matters too.
  if (cluster.hasBug('lowest-ballot')) numbers.push(1);
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** A value that no majority allows now can never be proposed again. */
function isDeadEnd(cluster: Cluster, willing: readonly Accepted[], ballot: number): boolean {
  if (cluster.hasBug('lowest-ballot')) return false;
  const needed = valuesOf(cluster.acceptors.filter((acceptor) => acceptor.ballot >= ballot));
  return needed.some((value) => findMajority(cluster, willing, value) === null);
}

/** The ways to run one ballot. Late ACCEPTs count as a detour, and so does one that will be overwritten. */
function* possibleBallots(
  cluster: Cluster,
  willing: readonly Accepted[],
  ballot: number,
  budget: number,
  demand: Demand | undefined,
): Generator<readonly [Ballot, number]> {
  const { acceptors: required = [], receiver } = demand?.ballot === ballot ? demand : {};
  const holders = holdersOf(cluster, ballot);
  const higher = cluster.acceptors.filter((acceptor) => acceptor.ballot > ballot && acceptor.id !== receiver);
  const values = listValues(cluster, ballot, demand);
  const stated = cluster.leaders.find((leader) => leader.ballot === ballot);
  const delayable = idsOf(holders.filter((one) => acceptsLate(cluster, one) && !required.includes(one.id)));
  // The leader accepts at once, so one of the holders may have to be on time.
  const delays = [delayable, ...delayable.map((_, at) => delayable.toSpliced(at, 1))];
  for (const late of [[], ...delays.filter((ids) => ids.length > 0)])
    for (const extra of [[], ...higher.map(({ id }) => [id])]) {
      const detours = extra.length + Math.min(1, late.length);
      const punctual = idsOf(holders).filter((id) => !late.includes(id));
      const acceptors = [...new Set([...punctual, ...required, ...extra])].sort();
      const isWaiting = receiver !== undefined && holders.length === 0 && acceptors.length === 0;
      const able = isWaiting ? listWaitingLeaders(cluster, ballot) : acceptors;
      const leaders = stated ? able.filter((id) => id === stated.id) : cluster.ownerFirst(able, ballot);
      if (detours > budget || leaders.length === 0) continue;
      for (const value of values) {
        const found = findMajority(cluster, willing, value, leaders);
        if (found) yield [{ ...found, ballot, value, acceptors, late, receiver }, detours];
      }
    }
}

/** A ballot that leaves no trace is useful only if it passes a value on to a higher one. */
function listValues(cluster: Cluster, ballot: number, demand: Demand | undefined): readonly string[] {
  const holders = holdersOf(cluster, ballot);
  if (demand?.ballot === ballot)
    return holders.every(({ value }) => value === demand.value) ? [demand.value] : [];
  if (holders.length > 0) return valuesOf(holders);
  return valuesOf([...cluster.acceptors, ...(demand ? [demand] : [])].filter((one) => one.ballot > ballot));
}

/** The acceptors that may have begun this ballot, and still wait for its promises. */
function listWaitingLeaders({ acceptors }: Cluster, ballot: number): readonly ReplicaId[] {
  return idsOf(acceptors.filter((one) => !one.isDown && one.promised === ballot && one.ballot < ballot));
}

function acceptsLate(cluster: Cluster, { promised, ballot }: Acceptor): boolean {
  if (cluster.hasBug('promise-ignored')) return true;
  return cluster.hasBug('promise-forgotten') && [0, ballot, ANY_PROMISE].includes(promised);
}

/** An acceptor can exceed its final promise only if it forgets that again. */
function canPromise(cluster: Cluster, held: Accepted, ballot: number): boolean {
  const { promised = 0, ballot: accepted } = cluster.acceptors[held.id] ?? {};
  const isLate = promised === accepted && held.ballot !== accepted;
  return promised >= ballot || (cluster.hasBug('promise-forgotten') && (promised === 0 || isLate));
}

/** A majority that lets one of `leaders` propose the value. One that reports the value is preferred. */
export function findMajority(
  cluster: Cluster,
  held: readonly Accepted[],
  value: string,
  leaders: readonly ReplicaId[] = idsOf(held),
): Majority | null {
  const sign = cluster.hasBug('lowest-ballot') ? -1 : 1;
  const reports = cluster.hasBug('reports-ignored') ? [] : held.filter(({ ballot }) => ballot > 0);
  const report = reports.sort((a, b) => sign * (b.ballot - a.ballot)).find((one) => one.value === value);
  const stronger = report ? reports.slice(0, reports.indexOf(report)) : reports;
  const allowed = idsOf(held.filter((one) => !stronger.includes(one)));
  const leader = leaders.find((id) => allowed.includes(id));
  if (leader === undefined || allowed.length < cluster.quorum) return null;
  const voters = [...new Set([leader, report?.id ?? leader, ...allowed])].slice(0, cluster.quorum).sort();
  return { leader, voters, report };
}

export function afterBallot(
  held: readonly Accepted[],
  { ballot, value, acceptors }: Ballot,
): readonly Accepted[] {
  return held.map((old) => (acceptors.includes(old.id) ? { id: old.id, ballot, value } : old));
}

/** Adds a first phase for each stated leader and each promise that no planned ballot explains. */
function withPromises(
  { acceptors, leaders, ownerFirst }: Cluster,
  planned: readonly Ballot[],
): readonly Ballot[] {
  const ballots = [...planned];
  const started = leaders.map(({ id, ballot }) => ({ id, promised: ballot }));
  for (const { id, promised } of [...started, ...acceptors]) {
    if ([0, ANY_PROMISE, ...ballots.map(({ ballot }) => ballot)].includes(promised)) continue;
    const voters = idsOf(
      acceptors.filter((acceptor) => acceptor.promised === promised || acceptor.id === id),
    );
    const [leader = id] = leaders.some(({ ballot }) => ballot === promised)
      ? []
      : ownerFirst(voters, promised);
    ballots.push({ ballot: promised, leader, voters, value: '', acceptors: [] });
  }
  return ballots.sort((a, b) => a.ballot - b.ballot);
}
