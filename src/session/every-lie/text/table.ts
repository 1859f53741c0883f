/** The words of the table of lies. */
import { formatCount, plural } from '../../../core/text/names.ts';
import type { LiarChoice } from '../../frames/liar-choice.ts';
import { markValue, withoutMarks } from '../../narration/text/values.ts';
import { formatTime } from '../../outcome/text/outcome.ts';
import { summariseOutcome } from '../../outcome/text/report.ts';
import type { GroupKind, LieGroup, LieResult } from '../model/groups.ts';
import { lieLimits } from '../model/limits.ts';

const TITLES: Readonly<Record<GroupKind, string>> = {
  decided: 'Nothing is decided',
  'on-time': 'On time',
  convicted: 'On time, and a liar is convicted',
  leader: 'On time, with a change of leader',
  late: 'Late',
  behind: 'Somebody stays behind',
  invariant: 'An invariant fails',
  unanswered: 'Somebody is left waiting',
  limit: 'Too long to try to the end',
  violated: 'Safety is violated',
};

export function nameGroup({ kind, value, lies }: LieGroup): string {
  if (kind === 'late' && lies.every(({ outcome }) => outcome.leaderChanges > 0))
    return 'Late, with a change of leader';
  return value === null ? TITLES[kind] : `Everybody decides ${markValue(value)}`;
}

/** "13 runs, answered after 540 ms to 820 ms" */
export function describeGroup({ lies }: LieGroup): string {
  const runs = formatCount(lies.length, 'run');
  const waits = lies.flatMap(({ outcome, wait }) => (outcome.ending === 'finished' ? (wait ?? []) : []));
  if (lies.length === 0 || waits.length < lies.length) return runs;
  const times = new Set([Math.min(...waits), Math.max(...waits)].map(formatTime));
  return `${runs}, answered after ${[...times].join(' to ')}`;
}

/** The whole outcome of one tile, as "How does it end?" would tell it. */
export function describeLie({ outcome }: LieResult): string {
  const { result, told } = summariseOutcome(outcome, null);
  return withoutMarks([result, ...told].join(' '));
}

/** The headline of a complete table. */
export function summariseLies(choice: LiarChoice, groups: readonly LieGroup[], isSample: boolean): string {
  const { liar } = choice;
  const { slot = 1 } = choice.about;
  const count = (kind: GroupKind): number => groups.find((group) => group.kind === kind)?.lies.length ?? 0;
  const total = groups.reduce((sum, { lies }) => sum + lies.length, 0);
  const unsafe = count('violated');
  const tried = isSample ? `these ${total} proposals of R${liar}` : `R${liar}’s ${total} possible proposals`;
  const all = slot > 1 ? `${tried} for slot ${slot}` : tried;
  if (unsafe > 0) return `${unsafe} of ${all} ${plural(unsafe, 'violates', 'violate')} safety.`;
  return `None of ${all} violates safety${count('limit') > 0 ? ' as far as it was tried' : ''}.`;
}

/**
 * Says why two values can or cannot both win. Null if the count does not explain the table.
 * @param needed the fewest receivers that have heard a value which was decided without delay
 */
export function explainCount(needed: number, receivers: number, hasFork: boolean): string | null {
  const isRoomForTwo = 2 * needed <= receivers;
  if (needed === 0 || isRoomForTwo !== hasFork) return null;
  const hearers = `${needed} of the ${receivers} honest replicas ${plural(needed, 'hears', 'hear')} it`;
  if (hasFork) return `A value can get a quorum if only ${hearers}, so two values can both win.`;
  const two = `Two values would need ${2 * needed} honest replicas.`;
  return `Even with the liar’s vote, a value gets a quorum only if at least ${hearers}. ${two}`;
}

export const tableNotes = {
  tooLarge: `The cluster is too large to try every lie. Choose at most ${lieLimits.receivers + 1} replicas`,
  tooLong: 'This run is too long to try every lie, even if the liar turns honest',
  sample: 'There are too many to try, so this is a random sample, which says nothing about the rest.',
  late: 'If no value gets a quorum, a new leader chooses.',
  tiles: 'Each tile is a real run. Choose one to watch it.',
  noProof: 'Only this message is varied, and liars keep to their story. The table is no proof.',
} as const;
