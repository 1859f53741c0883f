/** The answer to "How does it end?", and the few words that follow each fault. */
import { endpointNames, plural, sentenceCase, wholeSentence } from '../../../core/text/names.ts';
import { hasKnownEnd, listInState, type Outcome } from '../../frames/outcome.ts';
import type { EffectOfFault, OutcomeReport } from '../../frames/outcome-report.ts';
import { listConsequences, listDifferences, listNews } from '../model/aspects.ts';
import { describeAspect, describeResult, isInResult } from './outcome.ts';

/** A summary names this many consequences, and offers the rest. */
export const MAX_TOLD = 3;

/** Whole sentences, in which the names of values are marked. */
export interface Summary {
  /** How the run ends for those who wait. */
  readonly result: string;
  /** The most important consequences that the result does not tell. */
  readonly told: readonly string[];
  readonly rest: readonly string[];
}

/** @param usual the same run without faults, if it is known */
export function summariseOutcome(outcome: Outcome, usual: Outcome | null): Summary {
  const consequences = listConsequences(outcome);
  const news = usual === null ? consequences : listNews(outcome, usual);
  // Nobody asks about a further request while an earlier one waits.
  const relevant = news.filter((aspect) => aspect !== 'next' || outcome.ending === 'finished');
  const further = relevant.filter((aspect) => !isInResult(aspect, outcome));
  const sentences = further.map((aspect) => {
    const isRelative = !consequences.includes(aspect);
    return wholeSentence(describeAspect(aspect, outcome, isRelative ? usual : null));
  });
  const room = further.length < relevant.length ? MAX_TOLD - 1 : MAX_TOLD;
  return {
    result: wholeSentence(describeResult(outcome, usual)),
    told: sentences.slice(0, room),
    rest: sentences.slice(room),
  };
}

/** "Client c0 gets her answer after 820 ms instead of 100. R1 takes over as the leader of view 1." */
export function summariseReport({ outcome, usual, effects, untried }: OutcomeReport): Summary {
  const summary = summariseOutcome(outcome, usual);
  const count = effects.length + untried;
  const isTooShort = count === 1 && effects[0]?.isTooShort === true;
  const result = describeResult(outcome, usual);
  if (count > 0 && listDifferences(outcome, usual).length === 0) {
    const lesson = isTooShort
      ? 'The delay is too short to matter'
      : `The ${plural(count, 'fault makes', 'faults make')} no difference`;
    return { ...summary, result: `${lesson}: ${result}.` };
  }
  return isTooShort
    ? { ...summary, result: `The delay is too short to change the leader: ${result}.` }
    : summary;
}

/** What the answer assumes, and what it has not tried. */
export function listCaveats({ outcome, effects, untried }: OutcomeReport): readonly string[] {
  const capped =
    effects.length === 0
      ? 'The run is too long to try its faults one by one.'
      : `Only ${effects.length} of the faults were tried one by one.`;
  const isCapped = untried > 0 && outcome.ending !== 'limit';
  return [...listAssumptions([outcome]), ...(isCapped ? [capped] : [])];
}

/** Empty unless the user plays a liar or holds a message in one of these runs. */
export function listAssumptions(outcomes: readonly Outcome[]): readonly string[] {
  const liars = [...new Set(outcomes.flatMap(({ playedLiars }) => playedLiars))];
  const keeps = plural(liars.length, 'keeps its story', 'keep their story');
  const clauses = [
    ...(liars.length > 0 ? [`${endpointNames(liars)} ${keeps}`] : []),
    ...(outcomes.some(({ isHolding }) => isHolding) ? ['the held messages are never released'] : []),
  ];
  return clauses.length === 0 ? [] : [`This assumes that ${clauses.join(', and that ')}.`];
}

/** "Without it, R1 has a sound state" */
export function describeEffect(
  { without, isTooShort, overlap, whyHarmless, replacesEarlier, isAfterHarm }: EffectOfFault,
  report: OutcomeReport,
): string {
  const { outcome } = report;
  const [main] = listDifferences(without, outcome);
  const others = plural(report.effects.length - 1, 'the other fault is', 'the other faults are');
  if (overlap === 'enough') return `Enough by itself, but ${others} enough too`;
  if (main === undefined) {
    if (isAfterHarm) return 'Comes after the first violation';
    if (overlap === 'spare') return `${sentenceCase(others)} enough without it`;
    if (replacesEarlier) return 'Without it, the earlier partition lasts, with the same result';
    if (whyHarmless) return `Made no difference. ${whyHarmless}`;
    return isTooShort ? 'Too short to matter' : 'Made no difference';
  }
  if (main === 'repaired' && listInState(without, main).length < listInState(outcome, main).length)
    return 'Its damage does not last';
  const isUnknown = main === 'unknown-end' && !hasKnownEnd(without);
  const effect = isUnknown ? 'the end is unknown' : describeAspect(main, without, outcome);
  return `Without it, ${replacesEarlier ? 'the earlier partition lasts, and ' : ''}${effect}`;
}
