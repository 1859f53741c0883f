/**
 * Most people ask about the ordinary protocol, so a planted bug comes first only for those who change a rule.
 */
import type { Searchable } from '../../word-index/searchable.ts';
import { hasName } from '../../word-index/stems.ts';

/** With these words, a question takes something away. */
const CHANGES =
  `bug, bugs, what if, without, instead, no, nobody, fewer, less, twice, skip, skips, omit, omits,
  remove, removed, forget, forgets, forgotten, lose, loses, does not check, unchecked`.split(/,\s+/);

/** With these, it asks why a rule is there. A run without that rule is one good answer. */
const REASONS = ['must', 'need', 'needs', 'needed', 'necessary', 'enough'];

const WEIGHTS = { change: 1.25, reason: 1, ordinary: 0.6 };

export type QuestionKind = keyof typeof WEIGHTS;

export function classifyQuestion(typed: string): QuestionKind {
  const hasAny = (phrases: readonly string[]): boolean => phrases.some((words) => hasName(typed, words));
  if (hasAny(CHANGES)) return 'change';
  return hasAny(REASONS) ? 'reason' : 'ordinary';
}

export function weighChange({ hasChangedRule }: Searchable, kind: QuestionKind): number {
  return hasChangedRule ? WEIGHTS[kind] : 1;
}

export function putOrdinaryFirst(ranked: readonly Searchable[]): readonly Searchable[] {
  const ordinary = ranked.find(({ hasChangedRule }) => !hasChangedRule);
  return ordinary === undefined ? ranked : [ordinary, ...ranked.filter((place) => place !== ordinary)];
}
