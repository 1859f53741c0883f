/** The answer to "How does it end?", and the few words that follow each fault. */
import { endpointNames, formatCount, plural, wholeSentence } from '../../../core/text/names.ts';
import { answerTime, hasKnownEnd, isSameOutcome, listOwnValues, type Outcome } from '../../frames/outcome.ts';
import type { EffectOfFault, OutcomeReport } from '../../frames/outcome-report.ts';
import {
  describeOutcome,
  describeOwnPayments,
  formatLeaderChanges,
  formatTime,
  nameReplicas,
  nameValues,
} from './outcome.ts';

/** "Client c0 gets her answer after 820 ms instead of 100." The names of values are marked. */
export function answerSentence(report: OutcomeReport): string {
  const { outcome, usual, effects, untried } = report;
  const result = describeOutcome(outcome, usual);
  const count = effects.length + untried;
  const isTooShort = count === 1 && effects[0]?.isTooShort === true;
  if (count > 0 && isSameOutcome(outcome, usual)) {
    const lesson = isTooShort
      ? 'The delay is too short to matter'
      : `The ${plural(count, 'fault makes', 'faults make')} no difference`;
    return `${lesson}: ${result}.`;
  }
  if (isTooShort) return `The delay is too short to change the leader: ${result}.`;
  const paid = describeOwnPayments(outcome, usual);
  const unpaid = nameValues(listOwnValues(usual, outcome));
  return wholeSentence(paid && unpaid ? `${result}. ${paid} instead of ${unpaid}` : result);
}

/** What the answer assumes, and what it has not tried. */
export function listCaveats({ outcome, effects, untried }: OutcomeReport): readonly string[] {
  const capped =
    effects.length === 0
      ? 'The run is too long to try its faults one by one.'
      : `Only ${effects.length} of the faults were tried one by one.`;
  const isCapped = untried > 0 && outcome.ending !== 'limit';
  return [...listWarnings(outcome), ...listAssumptions([outcome]), ...(isCapped ? [capped] : [])];
}

/** What the faults would cost a further request, after a run that has answered all of its own. */
export function listWarnings({ ending, did, hasLostLiveness, crashedLeader }: Outcome): readonly string[] {
  if (ending !== 'finished' || did !== null) return [];
  if (hasLostLiveness) return ['With these faults, a further request might get no answer.'];
  return crashedLeader === null ? [] : [`R${crashedLeader} is down, so the next request needs a new leader.`];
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

/** "Without it: 100 ms" */
export function describeEffect({ without, isTooShort }: EffectOfFault, report: OutcomeReport): string {
  const { outcome, usual, effects } = report;
  if (!isSameOutcome(outcome, without)) return `Without it: ${summariseDifference(without, outcome)}`;
  if (isTooShort) return 'Too short to matter';
  // Two faults may each be enough for the outcome. Then neither is harmless, though neither is needed.
  const isNoneNeeded = effects.every((effect) => isSameOutcome(outcome, effect.without));
  return isNoneNeeded && !isSameOutcome(outcome, usual) ? 'Without it: the same' : 'Made no difference';
}

/** The most important way in which an outcome differs from another. */
function summariseDifference(own: Outcome, other: Outcome): string {
  if (own.violation !== null) return `violated at ${formatTime(own.at)}`;
  if (!hasKnownEnd(own)) return 'end unknown';
  if (own.ending === 'stuck' && other.ending !== 'stuck') return 'stuck';
  if (own.ending === 'stuck' && own.did === null)
    return `${formatCount(own.waits.length, 'answer')}, then stuck`;
  const time = formatTime(answerTime(own));
  if (other.ending === 'violated') return 'no violation';
  const values = nameValues(own.values);
  if (own.did !== null && values !== nameValues(other.values))
    return values === null ? 'no decision' : `${values} is ${own.did}`;
  if (other.ending !== 'finished' || time !== formatTime(answerTime(other))) return time;
  if (own.behind.join() !== other.behind.join())
    return `${own.behind.length === 0 ? 'nobody' : nameReplicas(own.behind)} behind`;
  if (own.corrupted.join() !== other.corrupted.join()) return `${nameReplicas(own.corrupted)} corrupted`;
  if (own.leaderChanges !== other.leaderChanges) return formatLeaderChanges(own.leaderChanges);
  return describeOwnPayments(own, other) ?? `also within ${time}`;
}
