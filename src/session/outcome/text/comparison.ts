/**
 * The headline above two runs: the result of each, and the most important ways in which they differ besides.
 */
import { wholeSentence } from '../../../core/text/names.ts';
import type { SideWords } from '../../branches/text/differences.ts';
import { listUnanswered, type Outcome } from '../../frames/outcome.ts';
import type { OutcomePair } from '../../frames/outcome-report.ts';
import { type Aspect, listConsequences, listDifferences } from '../model/aspects.ts';
import { describeAspect, describeResult, isInResult, nameReplicas, nameRequests } from './outcome.ts';
import { MAX_TOLD, type Summary } from './report.ts';

const SIDES = ['here', 'there'] as const;

/** What there is to say of each run. */
type Clauses = Partial<SideWords>;

/** @param sides how a sentence begins for each run: "With R0’s lie" */
export function compareOutcomes(outcomes: OutcomePair, sides: SideWords): Summary {
  const differences = listDifferences(outcomes.here, outcomes.there);
  const results = { here: describeResult(outcomes.here, null), there: describeResult(outcomes.there, null) };
  const isSameResult = results.here === results.there;
  if (differences.length === 0 && isSameResult)
    return { result: `No difference: in both runs, ${results.here}.`, told: [], rest: [] };

  const tell = (...all: readonly Clauses[]): string =>
    SIDES.flatMap((side) => {
      const clauses = all.flatMap((some) => some[side] ?? []);
      return clauses.length === 0 ? [] : `${sides[side]}, ${clauses.join(', and ')}.`;
    }).join(' ');
  const further = differences
    .map((aspect) => describeDifference(aspect, outcomes))
    .filter(({ here, there }) => here ?? there);
  // Where each run has a sentence anyway, the main further difference joins it.
  const joined = isSameResult ? [] : further.slice(0, 1);
  const result = isSameResult ? `In both runs, ${results.here}.` : tell(results, ...joined);
  const reasons = new Set(SIDES.flatMap((side) => explainSilence(outcomes[side]) ?? []));
  const sentences = further.slice(joined.length).map((clauses) => tell(clauses));
  const room = isSameResult ? MAX_TOLD : MAX_TOLD - 1 - joined.length;
  return {
    result: [result, ...reasons].join(' '),
    told: sentences.slice(0, room),
    rest: sentences.slice(room),
  };
}

/** Leaves out what the results already tell. */
function describeDifference(aspect: Aspect, outcomes: OutcomePair): Clauses {
  const { here, there } = outcomes;
  const affected = SIDES.filter((side) => listConsequences(outcomes[side]).includes(aspect));
  // A delay, another value or another order is no consequence of either run, so one contrast tells it.
  if (affected.length === 0)
    return isInResult(aspect, here) && isInResult(aspect, there)
      ? {}
      : { here: describeAspect(aspect, here, there) };
  const untold = affected.filter((side) => !isInResult(aspect, outcomes[side]));
  return Object.fromEntries(untold.map((side) => [side, describeAspect(aspect, outcomes[side])]));
}

/** No protocol promises an answer to a client that asks only a liar, so that is no weakness of this one. */
function explainSilence(outcome: Outcome): string | null {
  const hidden = listUnanswered(outcome).filter(
    ({ onlyTo }) => onlyTo !== null && !outcome.replicas[onlyTo]?.isHonest,
  );
  if (hidden.length === 0 || outcome.ending === 'violated') return null;
  const liars = nameReplicas([...new Set(hidden.flatMap(({ onlyTo }) => onlyTo ?? []))]);
  return wholeSentence(`${nameRequests(hidden)} went only to the lying ${liars}, so no answer is promised`);
}
