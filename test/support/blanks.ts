/** Finds what a missing value leaves in a caption or a summary. */

const BLANK = /undefined|NaN|Infinity|Rnull|\[object |\{(?!R\d)|\w {2}\w|\w [,.](?: |$)/;

/** Returns the text. */
export function requireFilled(text: string): string {
  if (BLANK.test(text)) throw new Error(`expected a text without blanks, found “${text}”`);
  return text;
}
