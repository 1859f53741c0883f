/**
 * Answers a question about a table whose cells may be unknown. It fills them in row by row, and gives up a
 * branch as soon as an argument rules it out. The answer is yes if one complete table has a run, and no if
 * arguments rule out all of them.
 */

import type { PaxosState } from '../../../../protocols/paxos/state.ts';
import { quoteSentences } from '../../model/outcomes.ts';
import { type Explanation, UNKNOWN } from '../../model/situation.ts';
import type { Claim } from '../../model/solver.ts';
import { type Cluster, hasUnknownBallot, isComplete } from './acceptors.ts';
import { describeFilling, fillNextRow, fillPromises } from './fillings.ts';
import { type Ballot, isBeyondPlans, type Planner } from './plan.ts';
import { createScript } from './script.ts';
import { writeRows } from './table.ts';

export type Answer = Claim<PaxosState>;

export interface Context {
  /** What the user has given. */
  readonly table: Cluster;
  readonly hasUnknownCells: boolean;
  readonly planner: Planner;
  /** Why a cluster cannot happen, or does not fit the stated outcomes. */
  ruleOut(cluster: Cluster): Explanation | null;
}

export interface Inquiry {
  /** A "no" that holds however the cluster's unknown cells are filled in. */
  refute(cluster: Cluster): Explanation | null;
  /** It is called only with complete clusters. */
  prove(cluster: Cluster): Proof | null;
  /** Why we may find neither a run nor an argument. */
  readonly doubt?: string | undefined;
}

/** A "yes", and the plan of its run. */
export interface Proof extends Pick<Explanation, 'headline' | 'reason' | 'marks' | 'groups'> {
  /** The text of the run's button. */
  readonly label: string;
  readonly cluster: Cluster;
  /** Null if the planner found no history that ends in the cluster. */
  readonly history: readonly Ballot[] | null;
  readonly future?: readonly Ballot[];
}

const MAX_TABLES = 10_000;
const MAX_PLANS = 30_000;

export function inquire(context: Context, inquiry: Inquiry): Answer {
  const { table, planner } = context;
  const refutation = inquiry.refute(table);
  if (refutation !== null) return refutation;
  if (isComplete(table)) {
    const proof = inquiry.prove(table);
    return proof ? toAnswer(context, proof) : giveUp(inquiry.doubt);
  }
  const planLimit = planner.tried() + MAX_PLANS;
  const open = fillNextRow(table).toReversed();
  let example: Case | undefined;
  let isRefuted = true;
  for (let count = 0; count < MAX_TABLES && planner.tried() < planLimit; count++) {
    const cluster = open.pop();
    if (cluster === undefined)
      return isRefuted && example ? refuteByCases(table, example) : giveUp(inquiry.doubt);
    const contradiction = context.ruleOut(cluster);
    const explanation = contradiction ?? inquiry.refute(cluster);
    if (explanation !== null) {
      const isPossible = contradiction === null;
      if (!example || (isPossible && !example.isPossible)) example = { cluster, explanation, isPossible };
    } else if (isBeyondPlans(cluster)) {
      isRefuted = false;
    } else if (isComplete(cluster)) {
      const proof = inquiry.prove(cluster);
      if (proof?.history) return toAnswer(context, proof);
      isRefuted = false;
    } else {
      open.push(...fillNextRow(cluster).toReversed());
    }
  }
  return giveUp('There are too many ways to fill in the unknown cells. Please fill in some of them.');
}

/** One way to fill in some cells, and why the answer is no for it. */
interface Case {
  readonly cluster: Cluster;
  readonly explanation: Explanation;
  /** False if the table itself could not happen. */
  readonly isPossible: boolean;
}

function refuteByCases(table: Cluster, { cluster, explanation }: Case): Answer {
  const needsBallot = table.acceptors.some((row) => hasUnknownBallot(row) && row.value !== UNKNOWN);
  const ballots = needsBallot ? `, with ballots from ${table.ballotText(1)} on` : '';
  const stated = quoteSentences(table.outcomes.map(({ text }) => text));
  const cases = `every case${stated && ` against ${stated}`}${ballots}`;
  const filling = describeFilling(table, cluster, true);
  return {
    ...explanation,
    headline: 'No, whatever the unknown cells hold.',
    reason: `We checked ${cases}. Suppose, for example, that ${filling}. ${explanation.reason}`,
  };
}

export function giveUp(reason = 'We found no run that shows it, and no argument that rules it out.'): Answer {
  return { answer: 'unknown', headline: 'We could not tell.', reason };
}

function toAnswer({ table, hasUnknownCells }: Context, proof: Proof): Answer {
  const { label, cluster, history, future, ...explanation } = proof;
  const answer = { answer: 'yes', ...explanation } as const;
  if (history === null) return answer;
  if (!hasUnknownCells) return { ...answer, script: createScript(label, cluster, history, future) };
  const filled = fillPromises(cluster, history);
  const condition = describeFilling(table, filled, false);
  return {
    ...answer,
    reason: condition ? `Take the case in which ${condition}. ${explanation.reason}` : explanation.reason,
    filled: { rows: writeRows(filled), condition: condition || 'nothing else has happened' },
    script: createScript(label, filled, history, future),
  };
}
