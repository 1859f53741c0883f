/**
 * Tells "chosen" from "known to be chosen". A value is chosen once a quorum has accepted it in one view. That
 * is a fact about all acceptors: no row shows it, and it stays true when they accept in later views.
 */
import type { ReplicaId, Slot } from '../../core/kernel/ids.ts';
import { endpointNames, plural, sentenceCase } from '../../core/text/names.ts';
import type { Bracket, GridBoard } from '../frames/board.ts';
import type { ValueAcceptance } from '../history/acceptances.ts';
import { entryAt, type ReplicaCells, slotSuffix, valueName } from './cells.ts';
import type { BoardSource } from './source.ts';

export type ChosenSummary = Pick<GridBoard, 'brackets' | 'outlook'>;

/** The replicas that have accepted one value for one slot in one view. */
interface ValueGroup extends Pick<ValueAcceptance, 'slot' | 'view' | 'value'> {
  readonly replicas: readonly ReplicaId[];
}

/** A board looks at this many acceptances, so that its cost does not grow with the run. */
const RECENT = 2_048;
const MAX_BRACKETS = 3;
/** More replicas are counted, and not named. */
const MAX_NAMED = 2;

/** Each chosen value once, with the lowest view that chose it. */
export function listChoices({ run, frame }: BoardSource): readonly ValueGroup[] {
  const { acceptances } = run.recording.log;
  const end = acceptances.countUpTo(({ cursor }) => cursor, frame.cursor);
  const valueGroups = groupByView(acceptances.slice(end - RECENT, end));
  const chosen = valueGroups.filter(({ replicas }) => replicas.length >= quorumSize({ run }));
  const lowest = new Map(
    chosen.toReversed().map((valueGroup) => [`${valueGroup.slot} ${valueGroup.value}`, valueGroup]),
  );
  return [...lowest.values()].sort((a, b) => a.slot - b.slot || a.view - b.view);
}

/** Of the slots near the one that matters, the first with a fork, or with a choice that somebody misses. */
export function compareChoices(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  focus: Slot,
): ChosenSummary {
  const near = listChoices(source).filter(({ slot }) => slot >= focus - 1);
  const running = lines.filter(({ isUp }) => isUp);
  const isNews = (valueGroup: ValueGroup): boolean => running.some((line) => !knows(line, valueGroup));
  const forks = near.filter((valueGroup) =>
    near.some((other) => other !== valueGroup && other.slot === valueGroup.slot),
  );
  const news = near.filter(isNews);
  const shown = forks[0] ?? news.find(({ slot }) => slot >= focus) ?? news[0];
  if (shown === undefined) return unchosen(source, lines, focus);
  const nameOf = (valueGroup: ValueGroup): string =>
    valueName(source, valueGroup) + slotSuffix(source, lines, valueGroup);
  const rivals = near.filter(({ slot }) => slot === shown.slot).slice(0, MAX_BRACKETS);
  const brackets = rivals.map((valueGroup) => ({
    ...createBracket(source, lines, valueGroup),
    outlook: `${nameOf(valueGroup)} is chosen in ${formatView(source, valueGroup)}`,
  }));
  if (rivals.length > 1) return { brackets };
  const knowers = lines.filter((line) => knows(line, shown)).map(({ id }) => id);
  const who = knowers.length === 0 ? 'no replica' : `only ${formatReplicas(knowers)}`;
  const verb = plural(Math.max(1, knowers.length), 'knows', 'know');
  return { brackets, outlook: sentenceCase(`${who} ${verb} that ${nameOf(shown)} is chosen.`) };
}

/** Acceptances of different views never add up. */
function unchosen(source: BoardSource, lines: readonly ReplicaCells[], slot: Slot): ChosenSummary {
  if (lines.some((line) => line.executed >= slot)) return { brackets: [] };
  const held = lines.flatMap(({ id: replica, entries }) => {
    const entry = entryAt({ entries }, slot);
    return entry?.stage === 'held' ? { replica, slot, view: entry.view ?? 0, value: entry.value } : [];
  });
  const newest = groupByView(held).slice(-MAX_BRACKETS);
  const needed = quorumSize(source);
  const brackets = newest.map((valueGroup) => ({ ...createBracket(source, lines, valueGroup), needed }));
  if (brackets.length < 2) return { brackets };
  const { viewWord = 'view' } = source.run.assembly.manifest;
  return {
    brackets,
    outlook: `Nothing is chosen in slot ${slot}: ${needed} must accept in one ${viewWord}.`,
  };
}

/** By view. */
function groupByView(acceptances: readonly Omit<ValueAcceptance, 'cursor'>[]): readonly ValueGroup[] {
  const valueGroups = new Map<string, ValueGroup & { readonly replicas: ReplicaId[] }>();
  for (const { replica, slot, view, value } of acceptances) {
    const key = `${slot} ${view} ${value}`;
    const valueGroup = valueGroups.get(key) ?? { slot, view, value, replicas: [] };
    if (!valueGroup.replicas.includes(replica)) valueGroup.replicas.push(replica);
    valueGroups.set(key, valueGroup);
  }
  return [...valueGroups.values()].sort((a, b) => a.view - b.view);
}

function knows(line: ReplicaCells, { slot, value }: ValueGroup): boolean {
  const entry = entryAt(line, slot);
  return entry === undefined ? line.executed >= slot : entry.stage === 'final' && entry.value === value;
}

function createBracket(source: BoardSource, lines: readonly ReplicaCells[], valueGroup: ValueGroup): Bracket {
  const { slot } = valueGroup;
  const replicas = valueGroup.replicas.toSorted((a, b) => a - b);
  const value = valueName(source, valueGroup) + slotSuffix(source, lines, valueGroup);
  const text = `${formatReplicas(replicas)} accepted ${value} in ${formatView(source, valueGroup)}`;
  return { column: `slot ${slot}`, replicas, text };
}

function quorumSize({ run }: Pick<BoardSource, 'run'>): number {
  const { manifest, plan } = run.assembly;
  return manifest.cluster.thresholds?.decide ?? manifest.cluster.quorum(plan.replicas, plan.faults);
}

function formatView({ run }: BoardSource, { view }: ValueGroup): string {
  return `${run.assembly.manifest.viewWord ?? 'view'} ${view}`;
}

function formatReplicas(replicas: readonly ReplicaId[]): string {
  return replicas.length > MAX_NAMED ? `${replicas.length} replicas` : endpointNames(replicas);
}
