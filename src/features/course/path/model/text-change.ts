/** Turns a new text into an edit of the old one, so that an editor can follow it and keep its caret. */

export interface TextChange {
  /** The range of the old text that is replaced. */
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** The change leaves out what both texts begin and end with. */
export function findChange(before: string, text: string): TextChange {
  // An editor holds only line feeds, and would take half of a CRLF for a further line break.
  const after = text.replace(/\r\n?/g, '\n');
  const shorter = Math.min(before.length, after.length);
  let prefix = 0;
  while (prefix < shorter && before[prefix] === after[prefix]) prefix += 1;
  let suffix = 0;
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix += 1;
  return { from: prefix, to: before.length - suffix, insert: after.slice(prefix, after.length - suffix) };
}
