/**
 * Standing rules: the network loses or delays every message that fits a pattern, until the rule is lifted.
 * A rule makes nobody a liar. The simulator, the verdicts and the frames all follow the rules with this file.
 */
import type { Endpoint, TimeUs } from '../ids.ts';
import type { MessageSummary } from '../present.ts';
import type { MessagePattern, RuleCommandBody } from './types.ts';

export interface StandingRule {
  readonly pattern: MessagePattern;
  /** How much later the messages arrive, in µs. Absent: they are lost. */
  readonly by?: TimeUs;
}

/** The page holds a message by giving it the longest delay that a file allows. */
export const HOLD_TIME: TimeUs = 1_000_000_000;

export const patternKeys = ['type', 'view', 'from', 'to'] as const;

/** A new rule replaces one with the same pattern. `lift` without a pattern ends all rules. */
export function rulesAfter(
  rules: readonly StandingRule[],
  command: RuleCommandBody,
): readonly StandingRule[] {
  const others = rules.filter(({ pattern }) => patternId(pattern) !== patternId(command));
  if (command.do === 'lift') return hasPattern(command) ? others : [];
  const entries = patternKeys.filter((key) => key in command).map((key) => [key, command[key]]);
  return [...others, { pattern: Object.fromEntries(entries), ...('by' in command && { by: command.by }) }];
}

export function hasPattern(command: object): boolean {
  return patternKeys.some((key) => key in command);
}

/** Equal for equal patterns, whatever the order of their lists. */
export function patternId({ type, view, from, to }: MessagePattern): string {
  return [type, view, from, to].map((field) => [field].flat().sort()).join('/');
}

export function coversLink(pattern: MessagePattern, from: number | string, to: number | string): boolean {
  return (
    (pattern.from?.some((end) => end === from) ?? true) && (pattern.to?.some((end) => end === to) ?? true)
  );
}

/** What a rule reads of a message. The type is the one that the user is shown. */
export type RuleSubject = Pick<MessageSummary, 'type' | 'view' | 'relayed'>;

/** True if the message fits, or one that it relays. */
export function fitsPattern(
  pattern: MessagePattern,
  { from, to }: { readonly from: Endpoint; readonly to: Endpoint },
  subject: RuleSubject,
): boolean {
  const fits = ({ type, view }: RuleSubject): boolean =>
    (pattern.type ?? type) === type && (pattern.view ?? view) === view;
  return [subject, ...(subject.relayed ?? [])].some(fits) && coversLink(pattern, from, to);
}

export function longestRuleDelay(rules: readonly StandingRule[]): TimeUs {
  return rules.reduce((longest, { by = 0 }) => Math.max(longest, by), 0);
}
