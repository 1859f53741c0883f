/** The answer to "Why is nothing happening?". */

import { weightOf } from '../../../core/kernel/members.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { tooManyFaulty } from '../../../core/text/faults.ts';
import { endpointName, endpointNames, repliesWords, timerName } from '../../../core/text/names.ts';
import { subjectWords, waitingWords } from '../../../core/text/waiting.ts';
import { formatFlights } from '../../frames/text/flights.ts';
import type { Missing, Next, Wait, Why, WhyTimer } from '../../frames/why.ts';
import { stopWords } from './stops.ts';

/** What happens next, or why nothing does, in one or two sentences. */
export function whyWords({ next, waits }: Why): string {
  switch (next.kind) {
    case 'ended':
      return `The run has ended: ${stopWords(next.because)}.`;
    case 'arrival':
      return arrivalWords(next);
    case 'local-view':
      return localWords(next, waits.length > 0);
    case 'timer':
      return quietWords(next, waits.length > 0);
  }
}

type NextOfKind<K extends Next['kind']> = Extract<Next, { readonly kind: K }>;

function arrivalWords({ flights, left, isHeld }: NextOfKind<'arrival'>): string {
  const [{ from, to, summary }] = flights;
  const when = left <= 0 ? 'now' : `in ${inMs(left)}`;
  const first = `${endpointName(from)}’s ${summary.type} reaches ${endpointName(to)} ${when}`;
  return `${formatFlights(flights)} on the way: ${first}${isHeld ? ', which is paused' : ''}.`;
}

/** A replica knows only its own state and which messages it sent. */
function localWords({ viewer, sent, timer }: NextOfKind<'local-view'>, waits: boolean): string {
  const told = sent.length === 0 ? '' : ` It sent ${formatFlights(sent)}, but cannot know what arrived.`;
  const next = timer === null ? 'No timer of its own is armed.' : timerWords(timer, waits);
  return `R${viewer} ${waits ? 'cannot go on' : 'waits for nothing that it knows of'}.${told} ${next}`;
}

function quietWords({ timer, stuck, faulty, hasIdle }: NextOfKind<'timer'>, waits: boolean): string {
  const next = timer === null ? 'No timer is armed.' : timerWords(timer, waits, hasIdle);
  if (!waits) return `Every client has its answer, and nobody waits. ${next}`;
  const who = stuck.length === 0 ? 'no replica is stuck' : `${endpointNames(stuck)} cannot go on`;
  return `Nothing that matters is on its way: ${who}.${overWords(faulty)} ${next}`;
}

/** Begins with a space; empty while the protocol tolerates the faults. */
function overWords(faulty: NextOfKind<'timer'>['faulty']): string {
  const beyond = tooManyFaulty(faulty);
  return beyond === null ? '' : ` ${beyond}`;
}

/** While somebody waits, a timer that is always armed may be what helps, so it is not called routine. */
function timerWords({ who, name, left, idle }: WhyTimer, waits: boolean, hasIdle = false): string {
  if (typeof who !== 'number') {
    return `Next, ${who} sends its request again in ${inMs(left)}.`;
  }
  if (!idle) return `Next, R${who}’s ${timerName(name)} fires in ${inMs(left)}.`;
  const next = hasIdle ? 'Routine messages are on their way, and' : 'Next,';
  return `${next} R${who}’s ${timerName(name)}${waits ? '' : ', which is routine,'} fires in ${inMs(left)}.`;
}

/** "slot 1 needs 3 COMMITs, has 2: from R1 and R3", "is crashed", "needs 2 equal replies, has none" */
export function waitWords({ for: what }: Wait): string {
  if ('status' in what) return `is ${what.status}`;
  if (!('replies' in what)) return waitingWords(what);
  const { equal, threshold } = what.replies;
  const has =
    equal.length === 0 ? 'has none' : `has ${weightOf(what.replies, equal)}: from ${endpointNames(equal)}`;
  return `needs ${repliesWords(threshold, threshold, what.replies)}, ${has}`;
}

/** "R2 is crashed" */
export function missingWords({ from, why, what, place = {} }: Missing): string {
  const who = `R${from}`;
  switch (why) {
    case 'unknown':
      return `nothing valid has come from ${who}`;
    case 'coming':
      return `${who}’s is on its way`;
    case 'down':
      return `${who} is ${what}`;
    case 'cut-off':
      return `${who} is cut off from it`;
    case 'rule':
      return `a standing rule loses ${who}’s`;
    case 'lies':
      return `${who} lies`;
    case 'behind':
      return `${who} is still in ${subjectWords(place)}`;
  }
}
