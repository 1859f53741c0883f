/** Sentences such as "Y was chosen" or "Entry 3 is not committed", which are about the whole cluster. */
import { joinWithAnd } from '../../../core/text/names.ts';
import type { Explanation, Situation } from './situation.ts';

/** A value of the only slot, or the entry in a column of the logs. Neither: any value or entry. */
export interface Subject {
  readonly value?: string | undefined;
  readonly column?: number | undefined;
}

export interface StatedOutcome extends Subject {
  readonly text: string;
  readonly verb: string;
  readonly isDenied: boolean;
}

const VERB = '(?<verb>chosen|committed|decided|executed|applied|learn(?:ed|t))';
const NOUN = '(?:value|block|request|entry)';
const NONE = `(?<none>nothing|none|no ${NOUN})`;
const ENTRY = '(?:entry|(?:entry at )?index) (?<index>\\d+)';
const SUBJECT = `(?:${NONE}|(?:the )?(?:${ENTRY}|(?:${NOUN} )?(?<name>\\w+)))`;
const SENTENCES = [
  `${SUBJECT} (?:is|was|has)(?<not> not| never)?(?: already| yet| been)* ${VERB}(?: yet| so far)?`,
  `(?:the )?${VERB}(?: value)?(?: ?[:=]| is| was) ?${SUBJECT}`,
  `(?:the|a) learner (?:has )?${VERB} ${SUBJECT}`,
].map((source) => new RegExp(`^(?:(?:suppose|assume|we know) (?:that )?)?${source}\\.?$`, 'i'));

export function isOutcome(text: string): boolean {
  return SENTENCES.some((sentence) => sentence.test(text));
}

export function listOutcomes(situation: Situation): readonly StatedOutcome[] {
  return (situation.sentences ?? []).flatMap((text) => readOutcome(text, situation) ?? []);
}

function readOutcome(text: string, { rows, firstIndex = 1 }: Situation): StatedOutcome | null {
  const groups = SENTENCES.map((sentence) => sentence.exec(text)?.groups).find(Boolean);
  if (groups === undefined) return null;
  const { verb = '', name = '', index, none, not } = groups;
  const outcome = { text, verb: verb.toLowerCase(), isDenied: Boolean(none ?? not) };
  if (none) return not ? null : outcome;
  if (index) return Number(index) < firstIndex ? null : { ...outcome, column: Number(index) - firstIndex };
  const words = rows.flat().flatMap((cell) => cell.split(' '));
  const similar = words.find((word) => word.toLowerCase() === name.toLowerCase());
  return { ...outcome, value: words.includes(name) ? name : (similar ?? name) };
}

/** Whether a commit of `committed` is also one of `subject`. An entry commits all those before it. */
export function isCommitOf(subject: Subject, committed: Subject): boolean {
  if (subject.value !== undefined) return subject.value === committed.value;
  return (committed.column ?? 0) >= (subject.column ?? 0);
}

export function quoteSentences(texts: readonly string[]): string {
  return joinWithAnd(texts.map((text) => `“${text}”`));
}

/** The "no" for a table that could happen, but not with this outcome. */
export function refuteOutcome(
  { text }: StatedOutcome,
  objection: Pick<Explanation, 'reason' | 'marks' | 'groups'>,
): Explanation {
  const headline = `No, the table rules out “${text}”.`;
  return { ...objection, answer: 'no', argument: 'stated-outcome', headline };
}
