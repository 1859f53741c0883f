/** Sorts the tried lies into groups, by the main way in which each differs from an honest run. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { ChoiceAnswer, OptionId } from '../../frames/liar-choice.ts';
import { findHarm, type Outcome } from '../../frames/outcome.ts';
import { listConsequences, listDifferences } from '../../outcome/model/aspects.ts';

export interface LieResult {
  readonly outcome: Outcome;
  /** The names of what honest replicas decide in the slot of the lie, in their order. Several are a fork. */
  readonly winners: readonly string[];
  /** How long the first of the proposed payments waits for its answer. Null if none gets one. */
  readonly wait: TimeUs | null;
  /** True if that answer comes later than it would without the lie. */
  readonly isLate: boolean;
  readonly group: GroupKind;
}

export interface TriedLie extends LieResult {
  readonly answer: ChoiceAnswer;
}

/** In the order of the table. `decided` is for protocols with inputs, and has one group for each value. */
const KINDS = [
  'violated',
  'decided',
  'on-time',
  'convicted',
  'leader',
  'late',
  'behind',
  'invariant',
  'unanswered',
  'limit',
] as const;

export type GroupKind = (typeof KINDS)[number];

export interface LieGroup {
  readonly kind: GroupKind;
  /** The decision of a group of the kind `decided`. */
  readonly value: string | null;
  readonly lies: readonly TriedLie[];
}

/** The violations come first. If there are none, their empty group comes last. */
export function groupLies(tried: readonly TriedLie[]): readonly LieGroup[] {
  const byKind = groupBy(tried, ({ group }) => group);
  const groups = KINDS.flatMap((kind) => {
    const byValue = groupBy(byKind.get(kind) ?? [], ({ winners }) =>
      kind === 'decided' ? (winners[0] ?? null) : null,
    );
    return [...byValue].map(([value, lies]): LieGroup => ({ kind, value, lies }));
  });
  return groups[0]?.kind === 'violated' ? groups : [...groups, { kind: 'violated', value: null, lies: [] }];
}

/** What the honest run has too, such as an earlier change of leader, is not the doing of this lie. */
export function chooseGroup(outcome: Outcome, honest: Outcome, isLate: boolean): GroupKind {
  if (findHarm(outcome)?.kind === 'always') return 'violated';
  if (outcome.ending === 'limit') return 'limit';
  if (outcome.ending !== 'finished') return 'unanswered';
  if (outcome.did !== null) return 'decided';
  const consequences = listConsequences(outcome);
  if (consequences.includes('invariant')) return 'invariant';
  const differences = listDifferences(outcome, honest);
  const caused = consequences.filter((aspect) => differences.includes(aspect));
  if (caused.includes('behind')) return 'behind';
  if (isLate) return 'late';
  return caused.find((aspect) => aspect === 'leader' || aspect === 'convicted') ?? 'on-time';
}

/**
 * The fewest receivers that have heard a value which then won on time, or in a violation. Null if there is
 * no such run, or if the protocol has inputs, where a replica may decide what nobody has told it.
 * @param letters the letter of each option
 */
export function countFewestHearers(
  tried: readonly TriedLie[],
  letters: ReadonlyMap<OptionId, string | null>,
): number | null {
  const offered = new Set(letters.values());
  const isPrompt = ({ wait, isLate }: TriedLie): boolean => wait !== null && !isLate;
  const counts = tried
    .filter((lie) => lie.outcome.did === null && (lie.group === 'violated' || isPrompt(lie)))
    .flatMap(({ answer, winners }) => {
      const heard = Object.values(answer.hears).map((id) => letters.get(id));
      const proposed = winners.filter((name) => offered.has(name));
      return proposed.map((name) => heard.filter((letter) => letter === name).length);
    });
  return counts.length === 0 ? null : Math.min(...counts);
}

/** True if in every late run each value has fewer hearers than `needed`, and the leader is replaced. */
export function isLateForFewHearers(groups: readonly LieGroup[], needed: number): boolean {
  const late = groups.find(({ kind }) => kind === 'late');
  if (late === undefined) return false;
  return late.lies.every(({ answer, outcome }) => {
    const heard = Object.values(answer.hears).filter((id) => id !== 'silence');
    const counts = [...groupBy(heard, (id) => id).values()].map(({ length }) => length);
    return outcome.leaderChanges > 0 && counts.every((count) => count < needed);
  });
}
