/** Names groups of replicas, however large they are, and says what is wrong with them. */
import { formatBlanks } from '../../../core/kernel/blanks.ts';
import { type Endpoint, endpointIndex, isClient } from '../../../core/kernel/ids.ts';
import { endpointName, endpointNames, numberWord } from '../../../core/text/names.ts';
import type { Frame, ReplicaFrame } from '../../frames/frame.ts';

/** A longer list is shortened: to a range if it has no gap, or else to its first names. */
const NAMED = { inRow: 4, apart: 4, clients: 3 };

/** "R1 and R2", "R1 to R15", "R0, R2 and 9 others" */
export function groupName(ends: readonly Endpoint[]): string {
  // The page puts in the clients' names, and "Alice to Frank" would read as a payment.
  if (areManyClients(ends)) return `${numberWord(ends.length).toLowerCase()} clients`;
  const sorted = ends.toSorted((a, b) => endpointIndex(a) - endpointIndex(b));
  const [first = 0, last = 0] = [sorted[0], sorted.at(-1)];
  const isRow = endpointIndex(last) - endpointIndex(first) === sorted.length - 1;
  if (isRow && sorted.length > NAMED.inRow) return `${endpointName(first)} to ${endpointName(last)}`;
  if (sorted.length <= NAMED.apart) return endpointNames(sorted);
  return endpointNames([...sorted.slice(0, 2), `${sorted.length - 2} others`]);
}

function areManyClients(ends: readonly Endpoint[]): boolean {
  return ends.length > NAMED.clients && ends.every(isClient);
}

/** Fills `{who}`, and chooses from each `{singular|plural}`. With a frame, it can say "all replicas". */
export function about(who: readonly Endpoint[], sentence: string, frame?: Frame): string {
  const areAll = who.length > 2 && who.length === frame?.replicas.length && who.every(Number.isInteger);
  const missing = frame?.replicas.filter(({ id }) => !who.includes(id)) ?? [];
  const areMost = who.length > NAMED.inRow && [1, 2].includes(missing.length) && who.every(Number.isInteger);
  const template = areManyClients(who) ? sentence.replace(/\{client\|clients\} (?=\{who\})/i, '') : sentence;
  return formatBlanks(template, ({ name, one, many }) => {
    if (name === 'who' && areMost) return `all but ${groupName(missing.map(({ id }) => id))}`;
    if (name === 'who') return areAll ? 'all replicas' : groupName(who);
    return who.length === 1 ? one : many;
  });
}

/** True for a replica that most others do not hear. */
export function isAbsent({ status, away, behaviour }: ReplicaFrame): boolean {
  return status !== 'up' || away === true || behaviour === 'silent';
}

/** True if no running replica leads, and one of them knows of no leader. */
export function needsElection({ replicas }: Frame): boolean {
  const up = replicas.filter(({ status }) => status === 'up');
  return (
    up.some(({ glyph }) => glyph?.leaders.length === 0) &&
    !up.some(({ id, glyph }) => glyph?.leaders.includes(id))
  );
}

function aboutThose({ replicas }: Frame, test: (replica: ReplicaFrame) => unknown, sentence: string): string {
  const who = replicas.filter(test).map(({ id }) => id);
  return who.length === 0 ? '' : about(who, sentence);
}

/** "R2 and R3 are down.", "R0 lies." A sentence is empty if it is true of nobody. */
export function faultWords(frame: Frame): readonly string[] {
  // An even split has no side that is cut off from the majority.
  const hasMajority = frame.replicas.some(({ away }) => !away);
  return [
    aboutThose(frame, ({ status }) => status === 'crashed', '{who} {is|are} down.'),
    aboutThose(
      frame,
      ({ id }) => frame.faulty.restarted?.includes(id),
      '{who} {was|were} down and {counts|count} as faulty.',
    ),
    aboutThose(frame, ({ status }) => status === 'paused', '{who} {is|are} paused.'),
    aboutThose(
      frame,
      ({ status, away }) => hasMajority && status === 'up' && away,
      '{who} {is|are} cut off.',
    ),
    aboutThose(
      frame,
      ({ status, behaviour }) => status !== 'crashed' && behaviour !== 'honest',
      '{who} {lies|lie}.',
    ),
  ];
}

/** Only replicas that have executed equally far can be compared. */
export function differingHashes(frame: Frame): string {
  const differs = ({ corrupted, glyph, root }: ReplicaFrame): boolean =>
    corrupted &&
    frame.replicas.some(
      (other) => !other.corrupted && other.glyph?.executedSlot === glyph?.executedSlot && other.root !== root,
    );
  return aboutThose(
    frame,
    differs,
    '{who} {was|were} corrupted, so {its state hash differs|their state hashes differ} from the others.',
  );
}
