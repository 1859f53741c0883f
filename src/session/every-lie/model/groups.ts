/** Sorts the lies that have been tried into groups by their outcome. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { ChoiceAnswer, OptionId } from '../../frames/liar-choice.ts';
import { listBehind } from '../../frames/outcome.ts';
import type { LieResult } from './lies.ts';
import { lieLimits } from './limits.ts';

export interface TriedLie extends LieResult {
  readonly answer: ChoiceAnswer;
}

/** In the order of the table. `decided` is for protocols with inputs, and has one group for each value. */
const KINDS = ['violated', 'decided', 'on-time', 'behind', 'late', 'unanswered', 'limit'] as const;

export type GroupKind = (typeof KINDS)[number];

export interface LieGroup {
  readonly kind: GroupKind;
  /** The decision of a group of the kind `decided`. */
  readonly value: string | null;
  readonly lies: readonly TriedLie[];
}

/**
 * The violations come first. If there are none, their empty group comes last.
 * @param tried begins with a lie that tells everybody the same, whose answer is on time by definition
 * @param delay the longest delay of the network
 */
export function groupLies(tried: readonly TriedLie[], delay: TimeUs): readonly LieGroup[] {
  const deadline = (tried[0]?.wait ?? Number.POSITIVE_INFINITY) + lieLimits.slackInDelays * delay;
  const groups = KINDS.flatMap((kind) => {
    const lies = tried.filter((lie) => classifyLie(lie, deadline) === kind);
    const byValue = groupBy(lies, ({ decided }) => (kind === 'decided' ? (decided[0] ?? null) : null));
    return [...byValue].map(([value, members]): LieGroup => ({ kind, value, lies: members }));
  });
  return groups[0]?.kind === 'violated' ? groups : [...groups, { kind: 'violated', value: null, lies: [] }];
}

function classifyLie({ outcome, isUnsafe, wait, leavesBehind }: LieResult, deadline: TimeUs): GroupKind {
  if (isUnsafe) return 'violated';
  if (outcome.ending === 'limit') return 'limit';
  if (outcome.ending !== 'finished') return 'unanswered';
  if (outcome.did !== null) return 'decided';
  if (wait !== null && wait > deadline) return 'late';
  return leavesBehind || listBehind(outcome).length > 0 ? 'behind' : 'on-time';
}

/**
 * The fewest receivers that have heard a value which was then decided on time, or in a fork. Null if there
 * is no such run, or if the protocol has inputs, where a replica may decide what nobody has told it.
 * @param letters the letter of each option
 */
export function countFewestHearers(
  groups: readonly LieGroup[],
  letters: ReadonlyMap<OptionId, string | null>,
): number | null {
  const counts = groups
    .filter(({ kind }) => kind === 'on-time' || kind === 'behind' || kind === 'violated')
    .flatMap(({ lies }) => lies.filter(({ outcome }) => outcome.did === null))
    .flatMap(({ answer, decided }) =>
      decided.map((value) => Object.values(answer.hears).filter((id) => letters.get(id) === value).length),
    );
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
