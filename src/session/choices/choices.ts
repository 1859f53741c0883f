/** Stops the playhead at the choices of the liars that the user controls, and adds them to its frame. */
import type { Digest } from '../../core/kernel/ids.ts';
import { buildKey } from '../board/key.ts';
import { createBoardSource } from '../board/source.ts';
import type { Frame } from '../frames/frame.ts';
import type { LiarChoice } from '../frames/liar-choice.ts';
import type { Arrival, PlayheadMove } from '../playback/move.ts';
import { alarmAt } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { listControlled } from './control.ts';
import { listOpenChoices, type OpenChoice } from './open-choices.ts';
import { listReplyChoices } from './replies.ts';
import { listSpokenIn } from './statements.ts';
import { sortByLetter } from './values.ts';

interface Departure {
  readonly from: number;
  /** The user has already sent the statements before this cursor, so they stop no move. */
  readonly seen: number;
  readonly move: PlayheadMove;
}

/** Only Deliver and a single step send what is selected. Any other move waits for them. */
export async function stopAtChoice(run: PageRun, departure: Departure, arrival: Arrival): Promise<Arrival> {
  const { from, seen, move } = departure;
  const { index } = run.recording.log;
  const stop: Arrival['stopped'] = { kind: 'choice' };
  const sends = (move.kind === 'round' && move.waitsForChoice !== true) || move.kind === 'step';
  const isLeaving = index.timeOf(arrival.cursor - 1) > index.timeOf(seen - 1);
  const isOpen = listOpenChoices(run, seen).length > 0;
  // After a rewind, the open choice lies ahead of the playhead.
  if (isOpen && isLeaving && (!sends || index.timeOf(from - 1) < index.timeOf(seen - 1)))
    return { cursor: seen, stopped: sends ? null : stop };

  for (let next = Math.max(seen, move.looked ?? 0); next < arrival.cursor; next++) {
    if (listSpokenIn(run, run.recording.glance(next)).length === 0) continue;
    const end = await endOfInstant(run, next);
    if (listOpenChoices(run, end).length === 0) continue;
    const isExact = move.kind === 'step' || move.kind === 'event' || arrival.stopped !== null;
    if (isExact && !arrival.unfinished && arrival.cursor <= end) return arrival;
    const routineUntil = Math.min(arrival.routineUntil ?? from, next);
    return { cursor: end, stopped: alarmAt(run, end - 1) ?? (sends ? null : stop), routineUntil };
  }
  return arrival;
}

/** The first choice strictly between two cursors, in either direction. Null if there is none. */
export async function findChoiceBetween(run: PageRun, from: number, to: number): Promise<number | null> {
  for (let next = from; next !== to; next += Math.sign(to - from)) {
    const event = to < from ? next - 1 : next;
    if (listSpokenIn(run, run.recording.glance(event)).length === 0) continue;
    const end = await endOfInstant(run, event);
    if (end < Math.max(from, to) && hasOpenChoice(run, end)) return end;
  }
  return null;
}

/** Commands that come last in the instant are the user's later acts, and are not part of it here. */
export async function endOfInstant(run: PageRun, event: number): Promise<number> {
  const { index } = run.recording.log;
  const at = index.timeOf(event);
  await run.extend(() => index.timeOf(run.length - 1) > at);
  let end = index.cursorAt(at);
  while (run.recording.event(end - 1)?.kind === 'command') end--;
  return end;
}

export function hasOpenChoice(run: PageRun, cursor: number): boolean {
  return listOpenChoices(run, cursor).length > 0;
}

export function withChoices(run: PageRun, frame: Frame): Frame {
  const controlled = listControlled(run, frame.cursor);
  if (controlled.size === 0) return frame;
  const replicas = frame.replicas.map((replica) =>
    controlled.has(replica.id) ? { ...replica, isControlled: true as const } : replica,
  );
  const open = listOpenChoices(run, frame.cursor);
  const replyChoices = listReplyChoices(run, frame, controlled);
  const shown = { ...frame, replicas, ...(replyChoices.length > 0 && { replyChoices }) };
  if (open.length === 0) return shown;
  const choices = open.map((choice) => showChoice(run, choice, frame.cursor));
  const letters = withOptionLetters(run, frame, choices);
  const sorted = choices.map((choice) => ({
    ...choice,
    options: sortByLetter(choice.options, ({ value }) => value && letters[value]),
  }));
  return { ...withOptionsInLegend(run, { ...shown, letters }, open), choices: sorted };
}

/** A liar may vote for a payment that no replica holds, or that nobody has even proposed. */
function withOptionsInLegend(run: PageRun, frame: Frame, open: readonly OpenChoice[]): Frame {
  const { board, letters = {} } = frame;
  const options = open.flatMap((choice) => choice.options);
  const payments = { ...frame.payments };
  const offered = [
    ...buildKey(
      createBoardSource(run, frame),
      options.flatMap(({ value }) => value ?? []),
    ),
  ];
  for (const { value, request } of options) {
    const words = request && run.assembly.application.readOperation(request.operation)?.short;
    const letter = value && letters[value];
    if (!value || !words || !letter) continue;
    payments[value] ??= words;
    offered.push({ letter, words });
  }
  // A tree has no legend, because it draws all blocks.
  if (!board || board.kind === 'tree') return { ...frame, payments };
  const all = [...board.key, ...offered];
  const key = all.filter((entry) => entry === all.find(({ letter }) => letter === entry.letter));
  return { ...frame, payments, board: { ...board, key } };
}

function showChoice(run: PageRun, { spoken, options, ...rest }: OpenChoice, cursor: number): LiarChoice {
  const { liar, about } = spoken;
  // A certificate may be for an empty block, which has no letter and will not get one.
  const hasLetter = (value: Digest | null): boolean =>
    rest.kind !== 'report' || (value !== null && run.recording.log.values.letterAt(value, cursor) !== null);
  return {
    ...rest,
    liar,
    about,
    options: options.map(({ version: _version, message: _message, request: _request, ...option }) =>
      hasLetter(option.value) ? option : { ...option, value: null },
    ),
  };
}

/** A value that nobody has sent yet is shown with the letter that it would get. */
function withOptionLetters(
  run: PageRun,
  frame: Frame,
  choices: readonly LiarChoice[],
): Record<Digest, string> {
  const { values } = run.recording.log;
  const letters = { ...frame.letters };
  // On a chain, a block that takes up an older payment has that payment's letter.
  const blocks = frame.board?.kind === 'tree' || frame.board?.kind === 'graph' ? frame.board.blocks : [];
  const drawn = new Map(blocks.map(({ id, letter }) => [id, letter]));
  let unused = values.names.countAt(frame.cursor);
  for (const { value } of choices.flatMap(({ options }) => options))
    if (value !== null)
      letters[value] ||=
        drawn.get(value) ?? values.letterAt(value, frame.cursor) ?? values.names.letterOf(unused++);
  return letters;
}
