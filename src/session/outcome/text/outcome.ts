/** Puts the outcome of a run into a clause, by itself or in contrast to that of another run. */
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { endpointNames, formatCount, joinWithAnd, plural } from '../../../core/text/names.ts';
import { answerTime, listOwnValues, type Outcome, type OutcomeValue } from '../../frames/outcome.ts';
import { markValue } from '../../narration/text/values.ts';

/** More replicas than this are counted, and more values are not named. */
const MAX_NAMED = 3;

/**
 * "client c0 gets her answer after 820 ms instead of 100"
 * @param usual the clause contrasts its time with this outcome, or else counts the changes of leader
 */
export function describeOutcome(outcome: Outcome, usual: Outcome | null): string {
  const { ending, violation, at } = outcome;
  if (violation !== null) {
    const reason = violation.headline ? `, because ${lowerInitial(violation.headline)}` : '';
    return `a guarantee is violated at ${formatTime(at)}${reason}`;
  }
  if (ending === 'limit')
    return `the end is unknown, because the run is too long to try beyond ${formatTime(at)}`;
  if (ending === 'unanswered')
    return `${describeWaiting(outcome)} after ${formatTime(at)}, and the run was not tried any further`;
  if (ending === 'stuck' && (outcome.did === null || outcome.values.length === 0))
    return describeStuck(outcome);
  const contrast = usual?.ending === 'finished' ? usual : null;
  const result =
    outcome.did === null ? describeAnswers(outcome, contrast) : describeDecision(outcome, contrast);
  const { leaderChanges } = outcome;
  const changes = usual === null && leaderChanges > 0 ? ` and ${formatLeaderChanges(leaderChanges)}` : '';
  const harm = listHarm(outcome);
  return harm.length === 0 ? `${result}${changes}` : `${result}${changes}, but ${joinWithAnd(harm)}`;
}

/** Miners need minutes, which nobody reads in milliseconds. */
export function formatTime(time: TimeUs): string {
  return time < 10_000_000 ? inMs(Math.round(time / 1000) * 1000) : `${Math.round(time / 1_000_000)} s`;
}

/** "one change of leader" */
export function formatLeaderChanges(count: number): string {
  return count === 1 ? 'one change of leader' : `${count === 0 ? 'no' : count} changes of leader`;
}

/** Null if there are none, or too many. Payments in one block share its letter. */
export function nameValues(values: readonly OutcomeValue[]): string | null {
  const names = [...new Set(values.flatMap(({ name }) => name ?? []))];
  return names.length === 0 || names.length > MAX_NAMED ? null : joinWithAnd(names.map(markValue));
}

/** "B is paid", for the payments that the other run does not make. Null if it makes them all. */
export function describeOwnPayments(outcome: Outcome, other: Outcome): string | null {
  if (outcome.ending !== 'finished' || other.ending !== 'finished' || outcome.did !== null) return null;
  const own = listOwnValues(outcome, other);
  const names = nameValues(own);
  return names && `${names} ${plural(new Set(own.map(({ name }) => name)).size, 'is', 'are')} paid`;
}

/** "R2 and R3", or "5 replicas". */
export function nameReplicas(ids: readonly ReplicaId[]): string {
  return ids.length > MAX_NAMED ? formatCount(ids.length, 'replica') : endpointNames(ids);
}

function describeAnswers(outcome: Outcome, usual: Outcome | null): string {
  const { waits, client } = outcome;
  const time = contrastTime(outcome, usual);
  if (waits.length === 0) return 'no request is made';
  const all = waits.length === 2 ? 'both' : `all ${waits.length}`;
  if (waits.length > 1 || client === null) return `${all} requests are answered, each within ${time}`;
  // A name does not tell its pronoun, except for that of the usual client.
  return `client ${client.id} gets ${client.name === 'Alice' ? 'her' : 'an'} answer after ${time}`;
}

function describeDecision(outcome: Outcome, usual: Outcome | null): string {
  const value = nameValues(outcome.values);
  if (value === null) return `no honest replica ${verbOf(outcome)}s`;
  const usualValue = usual && nameValues(usual.values);
  const instead = usualValue && usualValue !== value ? ` instead of ${usualValue}` : '';
  const who = outcome.behind.length === 0 ? 'the honest replicas' : 'some replicas';
  // Another value matters more than another time, and a sentence bears only one contrast.
  const time = contrastTime(outcome, instead === '' ? usual : null);
  return `${who} ${verbOf(outcome)} ${value}${instead} after ${time}`;
}

function contrastTime(outcome: Outcome, usual: Outcome | null): string {
  const time = formatTime(answerTime(outcome));
  const usualTime = usual === null || usual.waits.length === 0 ? time : formatTime(answerTime(usual));
  if (usualTime === time) return time;
  const [usualNumber, usualUnit] = usualTime.split(' ');
  return `${time} instead of ${time.endsWith(` ${usualUnit}`) ? usualNumber : usualTime}`;
}

function describeWaiting(outcome: Outcome): string {
  const { did, client, open, waits, behind } = outcome;
  if (did !== null) return `${nameReplicas(behind)} ${plural(behind.length, 'has', 'have')} not ${did}`;
  if (client !== null && open + waits.length === 1) return `client ${client.id} still has no answer`;
  return `${formatCount(open, 'request')} still ${plural(open, 'has', 'have')} no answer`;
}

function describeStuck(outcome: Outcome): string {
  const { did, client, open, waits } = outcome;
  if (did !== null) return `no honest replica ever ${verbOf(outcome)}s`;
  const isOnlyRequest = client !== null && open + waits.length === 1;
  const result = isOnlyRequest
    ? `client ${client.id} never gets an answer`
    : `${formatCount(open, 'request is', 'requests are')} never answered`;
  return `the run is stuck, and ${result}`;
}

function listHarm(outcome: Outcome): readonly string[] {
  const { behind, corrupted, did } = outcome;
  const lag =
    did === null
      ? `${plural(behind.length, 'stays', 'stay')} behind`
      : `never ${plural(behind.length, 'does', 'do')}`;
  const damage = `${plural(corrupted.length, 'keeps', 'keep')} a corrupted state`;
  return [
    ...(behind.length > 0 ? [`${nameReplicas(behind)} ${lag}`] : []),
    ...(corrupted.length > 0 ? [`${nameReplicas(corrupted)} ${damage}`] : []),
  ];
}

function verbOf({ did }: Outcome): string {
  return did === 'decided' ? 'decide' : 'deliver';
}

function lowerInitial(text: string): string {
  return text.replace(/^[A-Z](?=[a-z ])/, (initial) => initial.toLowerCase());
}
