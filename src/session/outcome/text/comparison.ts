/**
 * The headline above two runs: the result of each, and the most important way in which they differ besides.
 */
import type { SideWords } from '../../branches/text/differences.ts';
import type { Outcome } from '../../frames/outcome.ts';
import type { OutcomePair } from '../../frames/outcome-report.ts';
import { listDifferences, listNews } from '../model/aspects.ts';
import { describeAspect, describeResult, isInResult } from './outcome.ts';

/** @param sides how a sentence begins for each run: "With R0’s lie" */
export function compareOutcomes(outcomes: OutcomePair, sides: SideWords): string {
  const here = describeSide(outcomes.here, outcomes.there);
  const there = describeSide(outcomes.there, outcomes.here);
  return here === there ? `In both runs, ${here}.` : `${sides.here}, ${here}. ${sides.there}, ${there}.`;
}

function describeSide(own: Outcome, other: Outcome): string {
  const result = describeResult(own, null);
  const differences = listDifferences(own, other);
  const main = listNews(own, other).find(
    (aspect) => differences.includes(aspect) && !isInResult(aspect, own),
  );
  return main === undefined ? result : `${result}, and ${describeAspect(main, own, other)}`;
}
