/** The letters of the values on a board, and the key that says what each one pays. */
import { isRequest, requestDigest } from '../../core/kernel/crypto/signed.ts';
import type { Digest, Slot } from '../../core/kernel/ids.ts';
import { letterOfNumber } from '../../core/text/letters.ts';
import { shortDigest } from '../../core/text/names.ts';
import { INVENTED } from '../choices/invented.ts';
import type { BoardValue } from '../frames/board.ts';
import { valuesInWords, valuesWithPayers } from '../history/text/values.ts';
import type { Named } from '../history/value-names.ts';
import { limits } from '../limits.ts';
import type { BoardSource } from './source.ts';

/**
 * The same letter as on the ring and in the diagram, or the whole name of an input. Null for a no-op,
 * and for an empty block without a twin.
 * @param slot where the replica holds the value; default: the next slot that it executes
 */
export function letterOf(source: BoardSource, digest: Digest, slot?: Slot): string | null {
  const { run, frame } = source;
  const named = run.recording.log.values.names.find(digest, frame.cursor);
  if (named === undefined) return null;
  const input = (frame.task?.values ?? frame.valueNames)?.[named.number];
  if (input !== undefined) return input;
  // An empty value has a letter only because of its twin, which the viewer may not know.
  const isKept = frame.keepsLetters && named.requests?.length !== 0;
  return frame.viewer === undefined || isKept
    ? letterOfNumber(named.number, frame.valueNames)
    : localLetter(source, named, slot);
}

/** A block that takes up an older payment has that payment's letter, which a local view may not know. */
export function letterOfDecision(source: BoardSource, digest: Digest): string | null {
  const { run, frame } = source;
  const isBlock = run.assembly.manifest.board?.kind === 'tree' && frame.viewer === undefined;
  const worn = isBlock ? run.recording.log.wornValue(digest)?.digest : undefined;
  return letterOf(source, worn ?? digest) ?? letterOf(source, digest);
}

/**
 * The letters of a run count values that the viewer may never have seen. So a local view has small letters,
 * which follow the slots. A value keeps its capital once the viewer knows of its rival.
 */
function localLetter(
  { frame, holders, smallLetters }: BoardSource,
  named: Named,
  slot?: Slot,
): string | null {
  const { digest, requests } = named;
  const known = frame.contested.find((value) => value.digest === digest)?.letter ?? smallLetters.get(digest);
  if (known !== undefined || requests?.length === 0) return known ?? null;
  const glyph = holders[0]?.held?.glyph;
  const place = slot ?? glyph?.slots.find((candidate) => candidate.digest === digest)?.slot;
  const taken = new Set(smallLetters.values());
  let number = Math.max(0, (place ?? (glyph?.executedSlot ?? 0) + 1) - 1);
  while (taken.has(letterOfNumber(number).toLowerCase())) number++;
  const letter = letterOfNumber(number).toLowerCase();
  smallLetters.set(digest, letter);
  return letter;
}

/** The values that have a letter, each once and in the order of their letters. */
export function buildKey(source: BoardSource, digests: Iterable<Digest>): readonly BoardValue[] {
  const { run, frame, holders } = source;
  if (frame.task !== undefined) return [];
  const isUnread = (digest: Digest): boolean =>
    frame.viewer !== undefined &&
    holders[0]?.held?.glyph.slots.some((slot) => slot.digest === digest && slot.unread) === true;
  const values = [...new Set(digests)].flatMap((digest) => {
    const named = run.recording.log.values.names.find(digest, frame.cursor);
    const letter = letterOf(source, digest);
    if (named === undefined || letter === null) return [];
    return [
      {
        ...named,
        letter,
        requests: isUnread(digest) ? null : (named.requests ?? findSentRequest(source, digest)),
      },
    ];
  });
  if (frame.viewer === undefined) values.sort((a, b) => a.number - b.number);
  const words = valuesInWords(values, run.assembly.application.readOperation);
  const sentences = valuesWithPayers(values, run.assembly.application.readOperation);
  return values.map(({ letter, digest }, index) => {
    const withPayer = sentences[index];
    const known = words[index];
    if (known == null) return { letter, words: describeUnknown(digest, frame), isUnknown: true };
    return { letter, words: known, ...(withPayer && { withPayer }) };
  });
}

function describeUnknown(digest: Digest, { viewer }: BoardSource['frame']): string {
  const isKnownFake = digest === INVENTED && viewer === undefined;
  return isKnownFake ? 'made up by the liar' : `known only by its hash ${shortDigest(digest)}`;
}

/** A liar may vote for a request that nobody has proposed. Only its client's message tells what it pays. */
function findSentRequest({ run, frame }: BoardSource, digest: Digest): Named['requests'] {
  if (frame.viewer !== undefined) return null;
  for (let index = frame.cursor - 1; index >= Math.max(0, frame.cursor - limits.requestSearch); index--)
    for (const { message } of run.recording.glance(index)?.sent ?? [])
      if (isRequest(message) && requestDigest(message) === digest) return [message];
  return null;
}
