/** The cells of one replica's row, in logs and tables. */

import type { BoardEntry, BoardVariable } from '../../core/kernel/board.ts';
import type { Digest, ReplicaId, Slot } from '../../core/kernel/ids.ts';
import { formatCount, shortDigest } from '../../core/text/names.ts';
import type { BoardCell } from '../frames/board.ts';
import { staysBroken } from '../frames/broken-here.ts';
import { NO_OP } from '../frames/letters.ts';
import { lastUpTo } from '../history/last-up-to.ts';
import type { LostEntry } from '../history/lost-entries.ts';
import { withInputs } from './inputs.ts';
import { letterOf } from './key.ts';
import type { rowVariables } from './plain-table.ts';
import { readEntries } from './reading.ts';
import { listRefused } from './refusals.ts';
import type { BoardSource, Holder } from './source.ts';
import { readVariables } from './variables.ts';

/** What one replica holds. */
export interface ReplicaCells {
  readonly id: ReplicaId;
  readonly isHonest: boolean;
  readonly isUp: boolean;
  readonly executed: Slot;
  readonly variables: readonly BoardVariable[];
  readonly entries: readonly BoardEntry[];
  readonly lost: readonly LostEntry[];
}

/** The maximum number of values that a cell names. It only counts the rest. */
const MAX_LETTERS = 3;

function declaredVariables(
  { run }: BoardSource,
  { ctx }: Pick<Holder, 'ctx'>,
  state: unknown,
): readonly BoardVariable[] {
  return readVariables(run.assembly.manifest, state, ctx);
}

export function buildLine(
  source: BoardSource,
  { id, ctx, held }: Holder,
  variablesOf: typeof rowVariables = declaredVariables,
): ReplicaCells {
  const { run, frame } = source;
  const { manifest } = run.assembly;
  const { behaviour, status } = frame.replicas[id] ?? {};
  const entries = held ? readEntries(manifest, held.protocol, ctx) : [];
  const first = Math.min(entries[0]?.slot ?? Infinity, (held?.glyph.executedSlot ?? 0) + 1);
  const isInLog = ({ replica, slot }: LostEntry): boolean => replica === id && slot >= first;
  const own = held ? variablesOf(source, { id, ctx }, held.protocol, frame.cursor) : [];
  return {
    id,
    isHonest: behaviour === 'honest',
    isUp: status !== 'crashed',
    executed: held?.glyph.executedSlot ?? 0,
    variables: withInputs(source, id, own, frame.cursor),
    entries,
    lost: held ? run.recording.log.lost.recentAt(frame.cursor).filter(isInLog) : [],
  };
}

export function entryAt({ entries }: Pick<ReplicaCells, 'entries'>, slot: Slot): BoardEntry | undefined {
  const entry = entries[lastUpTo(entries, (candidate) => candidate.slot, slot)];
  return entry?.slot === slot ? entry : undefined;
}

export function isHeld(lines: readonly ReplicaCells[], digest: Digest): boolean {
  return lines.some(({ entries }) => entries.some(({ value }) => value === digest));
}

export function slotCell(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  line: ReplicaCells,
  slot: Slot,
): BoardCell {
  const entry = entryAt(line, slot);
  const name = entry && valueName(source, entry);
  const before = line.lost.findLast(
    (candidate) => candidate.slot === slot && candidate.value !== entry?.value,
  );
  const letter = before && letterOf(source, before.value, slot);
  const lost = letter && { lost: letter, ...(before.wasFinal && line.isHonest && breaks(source)) };
  if (entry === undefined)
    return slot <= line.executed && !lost
      ? { form: 'saved', text: 'executed' }
      : { form: 'empty', text: '', ...lost };
  const { value, view, phase, stage } = entry;
  const { viewWord = 'view' } = source.run.assembly.manifest;
  const decidedOther = (other: ReplicaCells): boolean => {
    const theirs = entryAt(other, slot);
    return other.isHonest && theirs?.stage === 'final' && theirs.value !== value;
  };
  const isDisputed = lines.some((other) => {
    const theirs = entryAt(other, slot);
    return theirs !== undefined && theirs.value !== value;
  });
  const isSettled = stage === 'final' && !isDisputed;
  const isBehindGap = slot > line.executed + 1 && entryAt(line, line.executed + 1)?.stage !== 'final';
  return {
    form: stage,
    // A cell with a view may show no phase, and then only its filling says that it is committed.
    ...(stage === 'final' && isBehindGap && view === undefined && { isWaiting: true }),
    ...(name && { letter: name }),
    text: phase,
    ...(view !== undefined && { view: `${viewWord} ${view}` }),
    ...(!isSettled && value !== null && isRival(source, value, slot) && { isRival: true }),
    ...(stage === 'final' && line.isHonest && lines.some(decidedOther) && breaks(source)),
    ...lost,
  };
}

export function variableCell(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  line: ReplicaCells,
  name: string,
): BoardCell {
  const variable = line.variables.find((candidate) => candidate.name === name);
  if (variable === undefined) return { form: 'plain', text: '' };
  const { text, values, mark, was } = variable;
  if (values === undefined && mark === 'final')
    return { form: 'final', text, ...(source.frame.broken?.replicas.includes(line.id) && breaks(source)) };
  if (values === undefined) return { form: 'plain', text };
  const [value] = values;
  if (value === undefined) return { form: 'empty', text };
  const letters = values.map((digest) => valueName(source, { value: digest }));
  // Final values with the same text are about the same thing: "slot 3".
  const decidedOther = ({ isHonest, variables }: ReplicaCells): boolean =>
    isHonest &&
    variables.some(
      (candidate) =>
        candidate.name === name && candidate.text === text && (candidate.values?.[0] ?? value) !== value,
    );
  const { task, broken } = source.frame;
  // Inputs are rivals from the start, but the board says so only while it shows two of them.
  const isDisputed = (): boolean =>
    lines.some(({ variables }) =>
      variables.some((candidate) => candidate.values?.some((other) => other !== value)),
    );
  const slot = task ? 1 : line.executed + (mark === 'final' ? 0 : 1);
  const lost = was === undefined ? null : letterOf(source, was);
  const isBlamed = task ? broken?.replicas.includes(line.id) : false;
  return {
    form: mark === 'final' ? 'final' : mark === 'lock' ? 'backed' : 'held',
    letter: letters.length > MAX_LETTERS ? formatCount(letters.length, 'value') : letters.join(' '),
    text,
    ...(values.length === 1 && isRival(source, value, slot) && (!task || isDisputed()) && { isRival: true }),
    ...(mark === 'final' && !task && hasRefused(source, line, value) && { hasRefusal: true }),
    ...(mark === 'lock' && { isLock: true }),
    ...(variable.isUnbacked && { isUnbacked: true }),
    ...(lost !== null && { lost }),
    ...(mark === 'final' && line.isHonest && (isBlamed || lines.some(decidedOther)) && breaks(source)),
  };
}

/** True if the replica has last executed this value, and has refused a request of it. */
function hasRefused(source: BoardSource, { id, executed }: ReplicaCells, value: Digest): boolean {
  const decisions = source.run.recording.log.work.decisionsIn(executed, source.frame.cursor);
  const execution = decisions.findLast(({ replica }) => replica === id);
  return execution?.digest === value && listRefused(source, execution).length > 0;
}

export function valueName(
  source: BoardSource,
  { slot, value }: { readonly slot?: Slot; readonly value: Digest | null },
): string {
  if (value === null || value === NO_OP) return 'no-op';
  return letterOf(source, value, slot) ?? shortDigest(value);
}

/** " in slot 3" if another slot has a value of the same name, so that a sentence could mean either. */
export function slotSuffix(
  source: BoardSource,
  lines: readonly ReplicaCells[],
  meant: { readonly slot: Slot; readonly value: Digest | null },
): string {
  const name = valueName(source, meant);
  const elsewhere = lines.flatMap(({ entries }) => entries).filter(({ slot }) => slot !== meant.slot);
  const byValue = new Map(elsewhere.map((entry) => [entry.value, entry]));
  const hasNamesake = [...byValue.values()].some((entry) => valueName(source, entry) === name);
  return hasNamesake ? ` in slot ${meant.slot}` : '';
}

/** The ring reads the same list, and a local view has only what its replica knows. */
function isRival({ frame }: BoardSource, digest: Digest, slot: Slot): boolean {
  return frame.contested.some((value) => value.slot === slot && value.digest === digest && value.rank > 0);
}

export function breaks({ frame }: BoardSource): Pick<BoardCell, 'isBroken'> {
  return staysBroken(frame) ? { isBroken: true } : {};
}
