/** The headline above two runs: the result of each, the time of its answer, and its changes of leader. */
import type { SideWords } from '../../branches/text/differences.ts';
import type { Outcome } from '../../frames/outcome.ts';
import type { OutcomePair } from '../../frames/outcome-report.ts';
import { describeOutcome, describeOwnPayments } from './outcome.ts';

/** @param sides how a sentence begins for each run: "With R0’s lie" */
export function compareOutcomes(outcomes: OutcomePair, sides: SideWords): string {
  const here = describeSide(outcomes.here, outcomes.there);
  const there = describeSide(outcomes.there, outcomes.here);
  return here === there ? `In both runs, ${here}.` : `${sides.here}, ${here}. ${sides.there}, ${there}.`;
}

function describeSide(own: Outcome, other: Outcome): string {
  const result = describeOutcome(own, null);
  const paid = describeOwnPayments(own, other);
  return paid === null ? result : `${paid}, and ${result}`;
}
