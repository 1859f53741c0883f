/**
 * Chooses one path for each honest replica, so that every polka and every decision has enough votes. Nothing
 * else ties the paths of different replicas together.
 */
import type { ReplicaId, View } from '../../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { decisionQuorum, idsOf, leaderOf, precommitsNeeded, prevotesNeeded, type Table } from '../table.ts';
import type { Path, Polkas } from './paths.ts';

/** A replica decides the value with the PRECOMMITs of this round. */
export interface Decision {
  readonly replica: ReplicaId;
  readonly value: string;
  readonly round: View;
}

/** The replicas that decide each value with the PRECOMMITs of each round. */
export function groupDecisions(decisions: readonly Decision[]) {
  return decisions.flatMap((decision) => {
    const { value, round } = decision;
    const group = decisions.filter((each) => each.value === value && each.round === round);
    return group[0] === decision ? { value, round, replicas: idsOf(group) } : [];
  });
}

/** The rounds up to a situation, with all paths that take each honest replica to its row. */
export interface History {
  readonly polkas: Polkas;
  readonly decisions: readonly Decision[];
  readonly options: readonly (readonly Path[])[];
}

/** At least `count` of the chosen paths must meet it. */
export interface Demand {
  readonly count: number;
  isMetBy(path: Path): boolean;
}

/**
 * A replica takes no part after its current round. It may learn a decision many rounds later, and vote until
 * then. Only if old rounds decide nothing must it stay behind in the round of its decision.
 */
export function staysBehind(
  table: Table,
  decisions: readonly Decision[],
  replica: ReplicaId,
  round: View,
): boolean {
  if (table.rows.some((row) => row.replica === replica && (row.currentRound ?? round) < round)) return true;
  if (!isPlanted(table, 'current-round-only')) return false;
  return decisions.some((decision) => decision.replica === replica && decision.round < round);
}

/** @param laterPolka what a polka in a round after the history demands */
export function choosePaths(table: Table, history: History, laterPolka?: Demand): readonly Path[] | null {
  const demands = listDemands(table, history, laterPolka);
  const options = history.options.map((paths) => paths.filter((path) => isPlayable(table, history, path)));
  const chosen = meetDemands(options, demands);
  if (chosen === null || !chosen.some((path) => restartsBadly(table, history, path))) return chosen;
  const safer = options.map((paths) => paths.filter((path) => !restartsBadly(table, history, path)));
  return meetDemands(safer, demands) ?? chosen;
}

/**
 * The algorithm allows these restarts, but our replicas may not manage the run. A leader would propose its
 * old request again, and a replica would lose the PRECOMMITs of its decision, which only a liar repeats.
 */
function restartsBadly(table: Table, { polkas, decisions }: History, { replica, steps }: Path): boolean {
  return steps.some(({ restarts }, round) => {
    if (!restarts) return false;
    const proposesNext = leaderOf(table, round + 1) === replica && Boolean(polkas[round + 1]?.length);
    const losesProof = decisions.some((decision) => decision.replica === replica && decision.round < round);
    return proposesNext || (losesProof && table.liars.length === 0);
  });
}

function isPlayable(table: Table, { polkas, decisions }: History, { replica, steps }: Path): boolean {
  return steps.every((step, round) => {
    if (!staysBehind(table, decisions, replica, round)) return true;
    const proposes = leaderOf(table, round) === replica && polkas[round]?.length !== 0;
    const decides = decisions.some((decision) => decision.replica === replica && decision.round === round);
    return !proposes && !decides && step.sees === null && !step.restarts;
  });
}

/**
 * A replica leaves a round with a quorum of PRECOMMITs that do not decide. So this many honest replicas must
 * not precommit the round's value.
 */
export function dissentNeeded(table: Table): number {
  return table.quorum - decisionQuorum(table) + 1 - table.liars.length;
}

function listDemands(table: Table, { polkas, decisions }: History, laterPolka?: Demand): readonly Demand[] {
  const demands: Demand[] = laterPolka === undefined ? [] : [laterPolka];
  const lastPolka = polkas.findLastIndex((proposals) => proposals.length > 0);
  for (const [round, proposals] of polkas.entries()) {
    for (const { value } of proposals) {
      const prevotes = ({ replica, steps }: Path): boolean =>
        steps[round]?.prevote === value && !staysBehind(table, decisions, replica, round);
      const precommits = ({ steps }: Path): boolean => steps[round]?.precommit === value;
      demands.push({ count: prevotesNeeded(table), isMetBy: prevotes });
      if (decisions.some((decision) => decision.round === round && decision.value === value))
        demands.push({ count: precommitsNeeded(table), isMetBy: precommits });
      if (laterPolka !== undefined || round < lastPolka)
        demands.push({ count: dissentNeeded(table), isMetBy: (path) => !precommits(path) });
    }
  }
  return demands.filter(({ count }) => count > 0);
}

/** A search over the replicas. It prefers each replica's earlier options, and remembers its dead ends. */
function meetDemands(options: History['options'], demands: readonly Demand[]): readonly Path[] | null {
  const choices = options.map((paths) => listDistinct(paths, demands));
  const deadEnds = new Set<string>();

  function search(index: number, missing: readonly number[]): readonly Path[] | null {
    if (missing.some((count) => count > choices.length - index)) return null;
    const own = choices[index];
    if (own === undefined) return [];
    const key = `${index}: ${missing.join()}`;
    if (deadEnds.has(key)) return null;
    for (const { path, met } of own) {
      const left = missing.map((count, at) => Math.max(0, count - Number(met[at])));
      const rest = search(index + 1, left);
      if (rest !== null) return [path, ...rest];
    }
    deadEnds.add(key);
    return null;
  }

  const counts = demands.map(({ count }) => count);
  return search(0, counts);
}

/** Of the paths that meet the same demands, the first is enough. */
function listDistinct(paths: readonly Path[], demands: readonly Demand[]) {
  const distinct = new Map<string, { readonly path: Path; readonly met: readonly boolean[] }>();
  for (const path of paths) {
    const met = demands.map((demand) => demand.isMetBy(path));
    const key = met.join();
    if (!distinct.has(key)) distinct.set(key, { path, met });
  }
  return [...distinct.values()];
}
