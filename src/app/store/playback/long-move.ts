/**
 * Moves to a goal that may be far away, in parts. Each part is one call to the engine, so that other calls
 * are answered in between, progress can be shown, and the visitor can stop the move. The parts grow until one
 * takes about a tenth of a second.
 */
import type { EngineApi } from '../../../engine/engine.ts';
import type { Moved, Problem } from '../../../session/open/call.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';
import { formatCount } from '../../format/names.ts';
import { describeGoal } from '../state/goals.ts';
import type { MoveProgress } from '../state/tools.ts';
import { SHOWN_AFTER_MS } from './in-parts.ts';

interface MoveObserver {
  /** Called after each part, once the move has taken a while. */
  progress(progress: MoveProgress): void;
  isStopped(): boolean;
}

/** A move that the visitor stopped. */
export interface Stopped {
  readonly looked: Moved;
  /** "Stopped looking for the next view change after 12,400 events; the playhead stays where it was." */
  readonly sentence: string;
}

const FIRST_PART = 500;
const PART_MS = { min: 60, max: 160 } as const;
const LARGEST_PART = 50_000;

export async function moveInParts(
  engine: EngineApi,
  cursor: number,
  move: PlayheadMove,
  observer: MoveObserver,
): Promise<Moved | Problem | Stopped> {
  const begun = performance.now();
  let atMost = FIRST_PART;
  let looked: number | null = null;
  for (;;) {
    const partBegun = performance.now();
    const part = await engine.move(cursor, { ...move, atMost, ...(looked !== null && { looked }) });
    if (part.unfinished !== true) return part;
    looked = part.frame.cursor;
    if (observer.isStopped()) return { looked: part, sentence: stoppedWords(move, part, looked - cursor) };
    const now = performance.now();
    if (now - begun > SHOWN_AFTER_MS) {
      const words = `Looking for ${describeGoal(move, part.info.protocol.viewWord)}`;
      observer.progress({ words, events: looked - cursor, at: part.frame.at });
    }
    atMost = nextSize(atMost, now - partBegun);
  }
}

/** The size of the next part, given that the last one took `tookMs`. */
export function nextSize(
  size: number,
  tookMs: number,
  { min, max }: Record<'min' | 'max', number> = PART_MS,
): number {
  if (tookMs < min) return Math.min(LARGEST_PART, size * 2);
  return tookMs > max ? Math.max(50, Math.round(size / 2)) : size;
}

function stoppedWords(move: PlayheadMove, { info }: Moved, events: number): string {
  const sought = describeGoal(move, info.protocol.viewWord);
  return (
    `Stopped looking for ${sought} after ${formatCount(events, 'event')}; ` +
    `the playhead stays where it was.`
  );
}
