/** Counts the honest replicas that hold the same, where this decides what happens next. */
import type { ReplicaId, Slot } from '../../core/kernel/ids.ts';
import type { Bracket } from '../frames/board.ts';
import { entryAt, type Line, nameOf } from './cells.ts';
import { letterOf } from './key.ts';
import type { BoardSource } from './source.ts';

const MAX_BRACKETS = 3;

/** The brackets of one column: a variable that asks to be counted, or else the slot that matters. */
export function bracketsOf(source: BoardSource, lines: readonly Line[], focus: Slot): readonly Bracket[] {
  const honest = lines.filter(({ isHonest }) => isHonest);
  const of = `of ${honest.length}${honest.length < lines.length ? ' honest' : ''}`;
  const ofVariable = variableBrackets(source, honest, of);
  const found = ofVariable.length > 0 ? ofVariable : slotBrackets(source, honest, focus, of);
  return found.toSorted((a, b) => b.replicas.length - a.replicas.length).slice(0, MAX_BRACKETS);
}

function variableBrackets(source: BoardSource, lines: readonly Line[], of: string): readonly Bracket[] {
  const running = lines.filter(({ isUp }) => isUp);
  const column = running.flatMap(({ variables }) => variables).find(({ counts }) => counts)?.name;
  if (column === undefined) return [];
  const camps = campsOf(running, ({ variables }) => {
    const { counts, values: [value] = [] } = variables.find(({ name }) => name === column) ?? {};
    return counts?.replace('{value}', (value && letterOf(source, value)) ?? 'a value');
  });
  return camps.map(([words, replicas]) => ({ column, replicas, text: `${words}: ${replicas.length} ${of}` }));
}

/** None once all that run have the same final value. */
function slotBrackets(
  source: BoardSource,
  lines: readonly Line[],
  slot: Slot,
  of: string,
): readonly Bracket[] {
  const camps = campsOf(lines, (line) => {
    const entry = entryAt(line, slot);
    return entry && nameOf(source, entry);
  });
  const isOpen = (line: Line): boolean => line.executed < slot && entryAt(line, slot)?.stage !== 'final';
  if (camps.length < 2 && !lines.some((line) => line.isUp && isOpen(line))) return [];
  return camps.map(([name, replicas]) => {
    const held = lines.filter(({ id }) => replicas.includes(id)).map((line) => entryAt(line, slot));
    const backed = held.filter((entry) => entry?.stage === 'backed');
    const isAhead = backed.length > 0 && !held.some((entry) => entry?.stage === 'final');
    const [verb, count] = isAhead ? [`is ${backed[0]?.phase}`, backed.length] : ['is', replicas.length];
    const inside = isAhead ? replicas.filter((_, index) => held[index]?.stage === 'backed') : replicas;
    return { column: `slot ${slot}`, replicas: inside, text: `${name} ${verb} on ${count} ${of}` };
  });
}

function campsOf(lines: readonly Line[], wordsOf: (line: Line) => string | undefined) {
  const camps = new Map<string, ReplicaId[]>();
  for (const line of lines) {
    const words = wordsOf(line);
    if (words !== undefined) camps.set(words, [...(camps.get(words) ?? []), line.id]);
  }
  return [...camps];
}
