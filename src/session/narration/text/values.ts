/** Marks the names of values in a sentence, so that the page can draw them in their colours. */

/** A character for private use, which no other text contains. */
const MARK = '\ue000';

export function markValue(name: string): string {
  return `${MARK}${name}${MARK}`;
}

/** Plain text and names of values in turn, beginning with plain text. */
export function splitAtValues(sentence: string): readonly string[] {
  return sentence.split(MARK);
}

export function withoutMarks(sentence: string): string {
  return sentence.replaceAll(MARK, '');
}

/**
 * The board shows no digests, so a block without a letter is named by its place. "block 9f2c" becomes
 * "the block of epoch 4", or only "the block" if the sentence names that place anyway.
 * @param places the place of each block on the board, by its short digest
 */
export function nameBlocks(sentence: string, places: ReadonlyMap<string, string>): string {
  return sentence.replace(/block ([\da-f]{4})\b/gi, (words, digits: string) => {
    const place = places.get(digits);
    if (place === undefined) return words;
    const isNamed = sentence
      .split(` ${place}`)
      .slice(1)
      .some((rest) => !/^\d/.test(rest));
    return `${words.startsWith('B') ? 'The' : 'the'} block${isNamed ? '' : ` of ${place}`}`;
  });
}
