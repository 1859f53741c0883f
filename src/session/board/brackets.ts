/** Counts the honest replicas that hold the same, where this decides what happens next. */

import type { BoardVariable } from '../../core/kernel/board.ts';
import type { Digest, Slot } from '../../core/kernel/ids.ts';
import { endpointNames } from '../../core/text/names.ts';
import type { Bracket } from '../frames/board.ts';
import type { LoggedExecution } from '../history/work-log.ts';
import { entryAt, isHeld, type ReplicaCells, slotSuffix, valueName } from './cells.ts';
import { letterOf } from './key.ts';
import type { BoardSource } from './source.ts';

const MAX_BRACKETS = 3;

/** The brackets of one column: a forgotten commit, a counted variable, a fresh loss, or the slot in work. */
export function buildBrackets(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  focus: Slot,
): readonly Bracket[] {
  const honest = lines.filter(({ isHonest }) => isHonest);
  const of = `of ${honest.length}${honest.length < lines.length ? ' honest' : ''} replicas`;
  const candidates = [
    unknownCommitBrackets(source, lines, focus, of),
    variableBrackets(source, honest, of),
    lossBrackets(source, honest, focus, of),
    slotBrackets(source, honest, focus, of),
  ];
  const found = candidates.find(({ length }) => length > 0) ?? [];
  return found.toSorted((a, b) => b.replicas.length - a.replicas.length).slice(0, MAX_BRACKETS);
}

/** A commit stays a fact when the only replica that knew of it has crashed, although no row shows it. */
function unknownCommitBrackets(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  focus: Slot,
  of: string,
): readonly Bracket[] {
  const { log } = source.run.recording;
  const isKnown = (slot: Slot): boolean =>
    lines.some((line) => line.executed >= slot || entryAt(line, slot)?.stage === 'final');
  const unknown = listCommits(source)
    .filter(({ slot }) => slot >= focus && !isKnown(slot))
    .filter(({ replica, cursor }) => !log.standingAt(cursor)?.faults.lied.includes(replica));
  // A payment matters more than the no-op before it.
  const commit = unknown.find(({ commands }) => commands.length > 0) ?? unknown[0];
  if (commit?.digest === undefined) return [];
  const { slot, digest: value } = commit;
  const holders = lines.filter((line) => line.isHonest && entryAt(line, slot)?.value === value);
  if (holders.length === 0) return [];
  const name = valueName(source, { slot, value }) + slotSuffix(source, lines, { slot, value });
  const text = `${name} is held by ${holders.length} ${of}`;
  const outlook = `${name} is committed, but no running replica knows it`;
  return [{ column: `slot ${slot}`, replicas: holders.map(({ id }) => id), text, outlook }];
}

function listCommits({ run, frame }: BoardSource): readonly LoggedExecution[] {
  return run.recording.log.work.recentExecutions(frame.cursor, frame.replicas.length);
}

/** Replicas that hold a value always count. Votes count in the newest election, until it has a leader. */
function variableBrackets(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  of: string,
): readonly Bracket[] {
  const running = lines.filter(({ isUp }) => isUp);
  const findCountedVariable = ({ variables }: ReplicaCells): BoardVariable | undefined =>
    variables.find(({ counts }) => counts);
  const valueGroups = groupIntoCamps(running, (line) => {
    const { counts, values: [value] = [] } = findCountedVariable(line) ?? {};
    return counts?.replace('{value}', (value && letterOf(source, value)) ?? 'a value');
  });
  const glyphs = source.frame.replicas.map(({ glyph }) => glyph);
  const led = glyphs.map((glyph, id) => (glyph?.leaders.includes(id) && !glyph.change ? glyph.view : -1));
  const targetView = ({ id }: ReplicaCells): number => glyphs[id]?.change?.target ?? -1;
  const newest = Math.max(...running.map(targetView), Math.max(...led) + 1);
  // Votes on two sides of a partition never add up.
  const sideOf = ({ id }: ReplicaCells): string =>
    `${source.frame.groups.findIndex((group) => group.includes(id))}`;
  const sides = valueGroups.flatMap(([words, valueGroup]) => {
    const isElection = valueGroup.some((line) => targetView(line) === newest);
    const parts = isElection ? groupIntoCamps(valueGroup, sideOf).map(([, side]) => side) : [valueGroup];
    return parts.map((side) => [words, side, parts] as const);
  });
  return sides.flatMap(([words, valueGroup, parts]) => {
    const asking = valueGroup.find((line) => targetView(line) === newest);
    const {
      name: column = '',
      values,
      votes,
    } = findCountedVariable(asking ?? (valueGroup[0] as ReplicaCells)) ?? {};
    if (asking === undefined && values === undefined) return [];
    const inside = asking ? valueGroup.filter(({ id }) => glyphs[id]?.view === newest) : valueGroup;
    const needed = asking && votes && !votes.weights && { needed: votes.needed };
    const replicas = inside.map(({ id }) => id);
    if (needed && parts.length > 1 && replicas.length > 0 && replicas.length <= needed.needed) {
      const side = parts.every(({ length }) => length === replicas.length) ? 'each' : `R${replicas[0]}’s`;
      return { column, replicas, text: `${side} side has ${replicas.length} of ${needed.needed} ${words}` };
    }
    if (replicas.length === 0) return [];
    if (!needed)
      return {
        column,
        replicas,
        isCount: true,
        text: asking
          ? `${inside.length} ${words}`
          : `${inside.length} ${of} ${inside.length === 1 ? 'is' : 'are'} ${words}`,
      };
    const count = inside.length > needed.needed ? inside.length : `${inside.length} of ${needed.needed}`;
    const note = lines.length < glyphs.length ? ', without liars' : '';
    return { column, replicas, text: `${count} ${words}${note}`, isCount: true, ...needed };
  });
}

/** The newest value that replicas held near the slot that matters, and that none holds any more. */
function lossBrackets(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  focus: Slot,
  of: string,
): readonly Bracket[] {
  const mayBeSaved = (slot: Slot, value: Digest): boolean =>
    isSaved(lines, slot) &&
    !listCommits(source).some((commit) => commit.slot === slot && commit.digest !== value);
  const gone = lines
    .flatMap(({ lost }) => lost)
    .filter(({ slot, value }) => slot >= focus - 1 && !isHeld(lines, value) && !mayBeSaved(slot, value));
  const newest = gone.toSorted((a, b) => b.cursor - a.cursor)[0];
  if (newest === undefined) return [];
  const { slot, value } = newest;
  const replicas = [...new Set(gone.filter((entry) => entry.value === value).map(({ replica }) => replica))];
  const text = `${letterOf(source, value)} was held by ${replicas.length} ${of}, and is lost`;
  return [{ column: `slot ${slot}`, replicas, text }];
}

/** True if a replica has executed the slot, and keeps only the resulting state. No row can count it then. */
function isSaved(lines: readonly ReplicaCells[], slot: Slot): boolean {
  return lines.some((line) => line.executed >= slot && entryAt(line, slot) === undefined);
}

/** Each value's bracket holds the replicas where it came furthest. None once all that run have decided. */
function slotBrackets(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  slot: Slot,
  of: string,
): readonly Bracket[] {
  const { board, viewWord = 'view' } = source.run.assembly.manifest;
  const noOps = lines.flatMap((line) => entryAt(line, slot) ?? []).filter(({ value }) => value === null);
  // The no-ops of two leaders look alike, but their copies do not add up.
  const areRivals =
    noOps.every(({ view }) => view !== undefined) &&
    noOps.some(({ stage, view }) => stage !== 'final' && noOps.some((other) => other.view !== view));
  const valueGroups = groupIntoCamps(lines, (line) => {
    const entry = entryAt(line, slot);
    if (entry?.value === null && areRivals) return `${valueName(source, entry)} of ${viewWord} ${entry.view}`;
    return entry && valueName(source, entry);
  });
  const isOpen = (line: ReplicaCells): boolean =>
    line.executed < slot && entryAt(line, slot)?.stage !== 'final';
  const isSettled = isSaved(lines, slot) || !lines.some((line) => line.isUp && isOpen(line));
  if (valueGroups.length < 2 && isSettled) return [];
  return valueGroups.map(([groupName, valueGroup]) => {
    const value = (valueGroup[0] && entryAt(valueGroup[0], slot)?.value) ?? null;
    const name = groupName + slotSuffix(source, lines, { slot, value });
    const at = (stage: string) => valueGroup.filter((line) => entryAt(line, slot)?.stage === stage);
    const [final, backed] = [at('final'), at('backed')];
    const renewed = final.length === 0 && renewedBracket(name, valueGroup, slot, viewWord, of);
    if (renewed) return renewed;
    const replicas = ([final, backed].find(({ length }) => length > 0) ?? valueGroup).map(({ id }) => id);
    const phase = final.length > 0 ? 'committed' : backed[0] && entryAt(backed[0], slot)?.phase;
    const isNamed = valueGroups.length > 1 && phase !== undefined && replicas.length <= 2;
    const isMajority = phase === undefined && 2 * replicas.length > lines.length;
    // Whoever has committed it may have crashed since, or have replaced the entry by a snapshot.
    const isUncommitted =
      isMajority && !listCommits(source).some((commit) => commit.slot === slot && commit.digest === value);
    const mayBeOverwritten = isUncommitted && valueGroups.length > 1 && board?.dropsBy !== undefined;
    const where = isNamed ? endpointNames(replicas) : `${replicas.length} ${of}`;
    const text = `${name} is ${phase ? `${phase} at` : 'held by'} ${where}`;
    return {
      column: `slot ${slot}`,
      replicas,
      text,
      isCount: !mayBeOverwritten,
      ...(isUncommitted && { outlook: `${text}, but not committed` }),
    };
  });
}

/** Votes of two views do not add up, so a value that is proposed again counts in the newest view alone. */
function renewedBracket(
  name: string,
  lines: readonly ReplicaCells[],
  slot: Slot,
  viewWord: string,
  of: string,
): Bracket | undefined {
  const viewOf = (line: ReplicaCells): number => entryAt(line, slot)?.view ?? 0;
  const newest = Math.max(...lines.map(viewOf));
  const backed = lines.filter((line) => entryAt(line, slot)?.stage === 'backed');
  const earlier = backed.find((line) => viewOf(line) < newest);
  if (earlier === undefined) return undefined;
  const phase = entryAt(earlier, slot)?.phase;
  const again = backed.filter((line) => viewOf(line) === newest);
  const text =
    again.length === 0
      ? `${name} was ${phase}, and is proposed again in ${viewWord} ${newest}`
      : `${name} is ${phase} in ${viewWord} ${newest} at ${again.length} ${of}`;
  return { column: `slot ${slot}`, replicas: (again.length === 0 ? lines : again).map(({ id }) => id), text };
}

function groupIntoCamps(lines: readonly ReplicaCells[], wordsOf: (line: ReplicaCells) => string | undefined) {
  const valueGroups = new Map<string, ReplicaCells[]>();
  for (const line of lines) {
    const words = wordsOf(line);
    if (words !== undefined) valueGroups.set(words, [...(valueGroups.get(words) ?? []), line]);
  }
  return [...valueGroups];
}
