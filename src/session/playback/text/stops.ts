/** Why a run or a move stopped, what a move looks for, and why an old session may run differently. */
import { inMs } from '../../../core/kernel/time-text.ts';
import { groupDigits } from '../../../core/text/names.ts';
import type { Sought, StopReason } from '../../frames/stop.ts';

/** "nothing is left to happen", "no commit within the next 120,020 ms" */
export function stopWords(stop: StopReason): string {
  switch (stop.kind) {
    case 'nothing-left':
      return stop.holdsMessages ? 'only the held messages are left' : 'nothing is left to happen';
    case 'limit':
      return `the limit of ${groupDigits(stop.events)} events is reached`;
    case 'failed':
      return stop.error;
    case 'broken':
      return `${stop.property} is violated: ${stop.because}`;
    case 'choice':
      return 'the liar is waiting for your choice';
    case 'endless':
      return `this has gone on for at least ${stop.lasted / 1_000_000} simulated seconds, and may never end`;
    case 'stuck':
      return 'the run seems stuck until you end a fault';
    case 'unknown':
      return 'what stops it is not known from this seat';
    case 'done':
      return stop.isAhead
        ? `no ${soughtWords(stop.sought)} comes before ${ALL_DONE}`
        : `${ALL_DONE}: no ${soughtWords(stop.sought)} is to come`;
    case 'missed': {
      const missing = stop.sought.kind === 'quiet' ? 'it is not quiet' : `no ${soughtWords(stop.sought)}`;
      return `${missing} within the next ${inMs(stop.within)}`;
    }
  }
}

/** The warning at a session that is older than corrected rules. */
export function correctedWords(corrected: readonly string[]): string {
  return (
    'This session was made with an older version of Quorumscope and may run differently now. ' +
    `Corrected since then: ${corrected.join('; ')}.`
  );
}

const ALL_DONE = 'everything asked for is done';

/** "commit", "event at R2"; it follows "no" and "the next". */
export function soughtWords({ kind, type, target, viewWord = 'view' }: Sought): string {
  switch (kind) {
    case 'commit':
      return 'commit';
    case 'step':
      return 'event';
    case 'answer':
      return 'answer to a client';
    case 'execution':
      return `command that R${target} executes`;
    case 'turn':
      return 'turning point';
    case 'view-change':
      return viewWord === 'view' ? 'view change' : `change of ${viewWord}`;
    case 'verdict':
      return 'change of a verdict';
    case 'replica':
      return `event at R${target}`;
    case 'message':
      return `${type} taken in`;
    case 'round':
      return 'message or timer that matters';
    default:
      return 'such event';
  }
}
