/** What a class found hard: for each rule, how many students were asked about it, and how many failed. */

import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { EDITION } from '../../../../core/scenario/edition.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import type { AskedRule } from '../../../course/challenges/model/grade.ts';
import { reviewHash } from '../../../practice/model/review.ts';
import { isBank } from '../../banks/model/bank-challenge.ts';
import { findRound, type Titled } from './assignment.ts';
import type { Graded, GradeRow } from './row.ts';

export interface RuleTally extends Omit<AskedRule, 'isFailed'> {
  readonly asked: number;
  readonly failed: number;
}

export interface RuleReport extends Titled {
  /** The hardest comes first. */
  readonly rules: readonly RuleTally[];
  /** What those who failed did, such as "answered wrongly". */
  readonly failure: string;
  /** Only for a round: the address that opens each student's review. */
  readonly review: string | null;
}

/** A bank asks about its broken rule, and a round about those of its decisions. */
export function listAskedRules({ challenge, grade }: Pick<Graded, 'challenge' | 'grade'>): GradeRow['rules'] {
  if (!grade.ok) return undefined;
  if (!isBank(challenge)) return grade.value.rules;
  const { id, title, run } = challenge.bank.rule;
  return [{ id, title, isFailed: !grade.value.solved, run: `#/pbft/${run}?edition=${EDITION}` }];
}

/** One report for each exercise whose rules are known. Only the submission that counts is tallied. */
export function buildRuleReports(rows: readonly GradeRow[], exercises: readonly Titled[]): RuleReport[] {
  const judged = rows.filter(({ rules, outcome }) => rules !== undefined && outcome !== 'ignored');
  return [...groupBy(judged, ({ challenge }) => challenge)].flatMap(([id, own]) => {
    const rules = tallyRules(own.filter(({ outcome }) => outcome === 'graded'));
    if (rules.length === 0) return [];
    const round = findRound(exercises, id);
    const names = own.map(({ name }) => name);
    return {
      id,
      title: own[0].title,
      rules,
      failure: round ? 'answered wrongly' : 'failed',
      review: round ? reviewHash(round, names) : null,
    };
  });
}

/** A student who meets a rule twice counts once, and has failed if either answer was wrong. */
function tallyRules(rows: readonly GradeRow[]): readonly RuleTally[] {
  const results = rows.flatMap(({ rules = [] }) =>
    [...groupBy(rules, ({ id }) => id).values()].map(pickFailed),
  );
  const tallies = [...groupBy(results, ({ id }) => id).values()].map((group) => {
    const { isFailed: _, ...rule } = pickFailed(group);
    return { ...rule, asked: group.length, failed: group.filter(({ isFailed }) => isFailed).length };
  });
  return tallies.sort(compareRules);
}

/** The lecturer should show a situation that somebody got wrong. */
function pickFailed(results: readonly [AskedRule, ...AskedRule[]]): AskedRule {
  const [shortest = results[0]] = results
    .filter(({ isFailed }) => isFailed)
    .sort((a, b) => (a.events ?? 0) - (b.events ?? 0));
  return shortest;
}

/** Each rule gets two imagined successes, so that "1 of 1" does not come before "41 of 60". */
export function compareRules(a: RuleTally, b: RuleTally): number {
  return b.failed / (b.asked + 2) - a.failed / (a.asked + 2) || b.asked - a.asked;
}

/** "41 of 60" */
export function formatTally({ failed, asked }: RuleTally): string {
  return `${groupDigits(failed)} of ${groupDigits(asked)}`;
}
