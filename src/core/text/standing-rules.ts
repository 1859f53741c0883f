/** The standing rules of the network, in words. */
import { HOLD_TIME, type StandingRule } from '../kernel/commands/standing-rules.ts';
import type { MessagePattern } from '../kernel/commands/types.ts';
import { inMs } from '../kernel/time-text.ts';
import { endpointNames } from './names.ts';

/** "the network loses every VOTE of round 2 from R1" */
export function ruleClause({ pattern, by }: StandingRule, viewWord?: string): string {
  const messages = patternWords(pattern, viewWord);
  if (by === HOLD_TIME) return `the network holds ${messages}`;
  return `the network ${by === undefined ? `loses ${messages}` : `delays ${messages} by ${inMs(by)}`}`;
}

/** "every VOTE of round 2 from R1" */
export function patternWords(
  { type = 'message', view, from, to }: MessagePattern,
  viewWord?: string,
): string {
  const place = view === undefined ? '' : ` of ${viewWord || 'view'} ${view}`;
  const senders = from ? ` from ${endpointNames(from)}` : '';
  return `every ${type}${place}${senders}${to ? ` to ${endpointNames(to)}` : ''}`;
}
