/** The kinds of phrases, and what they read of a run: a stretch of its events, and the picture at its end. */
import type { ReplicaId, TimeUs } from '../../../../core/kernel/ids.ts';
import type { ReplicaGlyph } from '../../../../core/kernel/present.ts';
import { withBoard } from '../../../../session/board/board-of.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import type { Board, BoardCell, BoardColumn } from '../../../../session/frames/board.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import type { Phrase, PhraseArguments } from './phrase.ts';

/** The events `from` … `to` − 1 of a run. */
export interface EventRange {
  readonly run: PageRun;
  readonly from: number;
  readonly to: number;
  /** The clock of a challenge, which goes on between events. */
  readonly now?: TimeUs | undefined;
  /** That clock at `from`. */
  readonly began?: TimeUs | undefined;
}

/** One claim may ask for the same frame once for each replica. */
const lastFrames = new WeakMap<PageRun, Frame>();

export function frameAt({ run, to }: EventRange): Frame {
  const last = lastFrames.get(run);
  const frame = last?.cursor === to ? last : run.frame(to);
  lastFrames.set(run, frame);
  return frame;
}

export function boardAt(at: EventRange): Board | undefined {
  const frame = frameAt(at);
  if (frame.board === undefined) lastFrames.set(at.run, withBoard(at.run, frame));
  return frameAt(at).board;
}

/** Null while the replica is down. */
export function glyphAt(at: EventRange, replica: ReplicaId): ReplicaGlyph | null {
  return frameAt(at).replicas[replica]?.glyph ?? null;
}

/** The cells of a replica's row of the board. A tree or a graph has none. */
export function cellsAt(at: EventRange, replica: ReplicaId): readonly (BoardCell & BoardColumn)[] {
  const board = boardAt(at);
  if (board === undefined || !('columns' in board)) return [];
  const cells = board.rows.find(({ replicas }) => replicas.includes(replica))?.cells ?? [];
  return cells.map((cell, column) => ({ name: '', ...board.columns[column], ...cell }));
}

export function replicaIds(run: PageRun): readonly ReplicaId[] {
  return Array.from({ length: run.assembly.plan.replicas }, (_, id) => id);
}

/** The time of the last event before a cursor. */
export function msAt({ recording }: PageRun, cursor: number): number {
  return recording.log.index.timeOf(cursor - 1) / 1000;
}

/** A phrase of a script is one of three kinds: it tests a condition, reads a value, or produces commands. */
export interface StatePhrase extends Phrase {
  holds(slots: PhraseArguments, at: EventRange): boolean;
}

/** Null if there is nothing to read at this moment. */
export type ScriptValue = number | string | readonly ReplicaId[] | null;

export interface ValuePhrase extends Phrase {
  read(slots: PhraseArguments, at: EventRange): ScriptValue;
}

export interface ActPhrase extends Phrase {
  commands(slots: PhraseArguments, at: EventRange): readonly Intervention[];
}
