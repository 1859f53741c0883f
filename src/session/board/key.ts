/** The letters of the values on a board, and the key that says what each one pays. */
import type { Digest } from '../../core/kernel/ids.ts';
import type { BoardValue } from '../frames/board.ts';
import type { BoardSource } from './source.ts';

/** The same letter as on the ring and in the diagram. Null for an empty value that has no rival. */
export function letterOf({ run, frame }: BoardSource, digest: Digest): string | null {
  return run.recording.log.values.letterOf(digest, frame.cursor);
}

/** The values that have a letter, each once and in the order of their letters. */
export function keyOf({ run, frame }: BoardSource, digests: Iterable<Digest>): readonly BoardValue[] {
  const { readOperation } = run.assembly.application;
  return run.recording.log.values.keyOf([...new Set(digests)], frame.cursor, readOperation);
}
