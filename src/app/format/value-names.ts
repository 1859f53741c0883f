/** Gives a value or a block the name that the picture shows, so that nobody has to read or hear a hash. */
import type { Digest } from '../../core/kernel/ids.ts';
import type { Text } from '../../core/kernel/message-template.ts';
import { formatText } from '../../core/text/fill.ts';
import type { Frame } from '../../session/frames/frame.ts';
import { listValues } from '../../session/frames/letters.ts';
import { shortDigest } from './names.ts';

/** "A (25 USD to account 2)". Undefined if the frame knows neither its letter nor its payment. */
export function nameValue(digest: Digest, frame: Frame): string | undefined {
  const payment = frame.payments[digest];
  const letter =
    frame.letters?.[digest] ||
    frame.contested.find((value) => value.digest === digest)?.letter ||
    listBlocks(frame).find(({ id }) => id === digest)?.letter ||
    // The small letters of a local view are only in the board's key.
    (payment && listValues(frame).find(({ words }) => words === payment)?.letter);
  if (!letter) return payment ?? nameBlock(digest, frame);
  return payment === undefined ? letter : `${letter} (${payment})`;
}

/** "PREPARE view 0, slot 3, A (25 USD to account 2)" */
export function describeMessage(text: Text, frame: Frame): string {
  return formatText(text, (digest, kind) => {
    if (kind !== 'value' && kind !== 'block') return nameValue(digest, frame);
    return nameValue(digest, frame) ?? `an unnamed ${kind}`;
  });
}

/** Puts the names of the frame's values and blocks in place of their hashes, such as "value 9f2c". */
export function withValueNames(sentence: string, frame: Frame): string {
  const digests = [
    ...Object.keys({ ...frame.letters, ...frame.payments }),
    ...frame.contested.map(({ digest }) => digest),
    ...listBlocks(frame).map(({ id }) => id),
  ];
  return sentence.replace(/\b(?:(value|block) )?([0-9a-f]{4})\b/g, (found, kind?: string, start?: string) => {
    const digest = digests.find((known) => shortDigest(known) === start);
    const name = digest === undefined ? undefined : nameValue(digest, frame);
    return name ?? (kind === undefined ? found : `an unnamed ${kind}`);
  });
}

function listBlocks({ board }: Frame): readonly { readonly id: Digest; readonly letter?: string | null }[] {
  return board?.kind === 'tree' || board?.kind === 'graph' ? board.blocks : [];
}

/** A block without a letter is known by its place on the board. */
function nameBlock(digest: Digest, { board }: Frame): string | undefined {
  if (board?.kind === 'graph') {
    const block = board.blocks.find(({ id }) => id === digest);
    return block && `R${block.author}’s block of round ${block.round}`;
  }
  if (board?.kind !== 'tree') return undefined;
  const block = board.blocks.find(({ id }) => id === digest);
  return block && (block.place === 0 ? 'the first block' : `the block of ${board.axis} ${block.place}`);
}
