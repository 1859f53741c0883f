/**
 * Sorts the lies that have been tried into groups, by the main way in which each differs from a plain one.
 */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { ChoiceAnswer, OptionId } from '../../frames/liar-choice.ts';
import { findHarm, listDecided, type Outcome } from '../../frames/outcome.ts';
import { listConsequences, listDifferences } from '../../outcome/model/aspects.ts';
import { type LieResult, listWinners, nameWinners } from './lies.ts';
import { lieLimits } from './limits.ts';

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

/**
 * The violations come first. If there are none, their empty group comes last.
 * @param tried begins with a lie that tells everybody the same
 * @param delay the longest delay of the network
 */
export function groupLies(tried: readonly TriedLie[], delay: TimeUs): readonly LieGroup[] {
  const plain = findPlain(tried)?.outcome;
  const byKind = groupBy(tried, ({ outcome }) => chooseGroup(outcome, plain ?? outcome, delay));
  const groups = KINDS.flatMap((kind) => {
    const byValue = groupBy(byKind.get(kind) ?? [], ({ outcome }) =>
      kind === 'decided' ? (listDecided(outcome)[0] ?? null) : null,
    );
    return [...byValue].map(([value, lies]): LieGroup => ({ kind, value, lies }));
  });
  return groups[0]?.kind === 'violated' ? groups : [...groups, { kind: 'violated', value: null, lies: [] }];
}

/** The run by which the others are measured. Its answers are on time by definition. */
function findPlain(tried: readonly TriedLie[]): TriedLie | undefined {
  return tried.find(({ outcome }) => outcome.ending === 'finished');
}

/** What the plain run has too, such as an earlier change of leader, is not the doing of this lie. */
function chooseGroup(outcome: Outcome, plain: Outcome, delay: TimeUs): GroupKind {
  if (findHarm(outcome)?.kind === 'always') return 'violated';
  if (outcome.ending === 'limit') return 'limit';
  if (outcome.ending !== 'finished') return 'unanswered';
  if (outcome.did !== null) return 'decided';
  const differences = listDifferences(outcome, plain);
  const caused = listConsequences(outcome).filter((aspect) => differences.includes(aspect));
  const worse = caused.find((aspect) => aspect === 'invariant' || aspect === 'behind');
  if (worse !== undefined) return worse;
  if (isLate(outcome, plain, delay)) return 'late';
  return caused.find((aspect) => aspect === 'leader' || aspect === 'convicted') ?? 'on-time';
}

/** Two rival payments only swap their waits if the other one wins, so the waits are compared by size. */
function isLate(outcome: Outcome, plain: Outcome, delay: TimeUs): boolean {
  const sortWaits = ({ requests }: Outcome) => requests.map(({ wait }) => wait ?? 0).sort((a, b) => a - b);
  const usual = sortWaits(plain);
  return sortWaits(outcome).some((wait, rank) => wait > findDeadline(usual[rank], delay));
}

function findDeadline(usual: TimeUs | null | undefined, delay: TimeUs): TimeUs {
  return (usual ?? Number.POSITIVE_INFINITY) + lieLimits.slackInDelays * delay;
}

/**
 * The fewest receivers that have heard a value which then won on time, or in a violation. Null if there is
 * no such run, or if the protocol has inputs, where a replica may decide what nobody has told it.
 * @param letters the letter of each option
 */
export function countFewestHearers(
  tried: readonly TriedLie[],
  letters: ReadonlyMap<OptionId, string | null>,
  delay: TimeUs,
): number | null {
  const plain = findPlain(tried);
  const deadline = findDeadline(plain && listWinners(plain)[0]?.wait, delay);
  const isPrompt = (lie: TriedLie): boolean =>
    listWinners(lie).some(({ wait }) => wait !== null && wait <= deadline);
  const counts = tried
    .filter((lie) => lie.outcome.did === null && (lie.outcome.ending === 'violated' || isPrompt(lie)))
    .flatMap((lie) => {
      const heard = Object.values(lie.answer.hears).map((id) => letters.get(id));
      return nameWinners(lie).map((name) => heard.filter((letter) => letter === name).length);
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
