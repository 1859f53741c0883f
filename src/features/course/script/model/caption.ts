/** Splits a caption, also in a language that has no spaces, or full stops inside a sentence. */

const SENTENCE_END = /[.?!]["”“»«]?(?= )|[。？！][”」』]?/gu;
/** Such as "e.g.", "z. B.", "bzw." and "der 2.". */
const NO_END =
  /(?<![\p{L}\d])(?:\p{Ll}\. ?\p{L}\.|(?:bzw|ca|vgl|Nr)\.|(?:[Dd](?:e[mnrs]|ie|as)|[IiAa]m) \d+\.)/gu;

/** At the start of a sentence, "A" is the article unless one of these follows. */
const AFTER_LETTER =
  /^(?:[^ ]|$| (?:is|was|has|had|and|or|to|at|in|from|now|will|can|cannot|must|may|might|[cw]ould)\b)/;
const VERB = /^ (?:pays|needs|reaches|remains|becomes|comes|does|did|got|stays|gets|wins)\b/;

export interface Word {
  readonly word: string;
  /** Its offset in the caption. */
  readonly at: number;
}

/** Whether the "A" at this offset is the article, and not a value. */
export function isArticle(text: string, at: number): boolean {
  const isLetter = [AFTER_LETTER, VERB].some((next) => next.test(text.slice(at + 1)));
  return /(^|[.?!:][”"]? |[“"(])$/.test(text.slice(0, at)) && !isLetter;
}

/** The letters of values. */
export function findLetters(text: string): readonly Word[] {
  return [...text.matchAll(/(?<![\p{sc=Latin}\d-]|\b\p{Ll}\. ?)[A-H](?![\p{sc=Latin}\d-])/gu)]
    .map((match) => ({ word: match[0], at: match.index }))
    .filter(({ word, at }) => word !== 'A' || !isArticle(text, at));
}

/** The first use of a term in one of these forms, also with an ending, as in "locked". */
export function findTerm(text: string, forms: readonly string[]): Word | null {
  const escaped = forms
    .toSorted((a, b) => b.length - a.length)
    .map((form) => form.replace(/[^\w\s]/g, '\\$&'));
  const match = new RegExp(`(?<![\\w-])(?:${escaped.join('|')})(?:e?[sd])?(?!\\w)`, 'i').exec(text);
  return match?.[0] ? { word: match[0], at: match.index } : null;
}

/** No line breaks inside "2q − n". The text keeps its length, so the offsets of its names still hold. */
export function keepFormulasWhole(text: string): string {
  return text.replace(/ ([+−=<>≤≥]) /g, '\u00a0$1\u00a0');
}

/** The first sentence, and the rest. */
export function headingAndRest(text: string): readonly [string, string] {
  const [end] = text.replace(NO_END, ({ length }) => '_'.repeat(length)).matchAll(SENTENCE_END);
  const at = end === undefined ? text.length : end.index + end[0].length;
  return [text.slice(0, at), text.slice(at).trim()];
}
