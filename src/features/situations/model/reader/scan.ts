/** Reads a phrase from left to right with a list of patterns, so that no word is passed over. */
import { type Phrase, TextMistake } from '../notation.ts';

/** The function gets the pattern's groups, after the whole match. A group that did not match is empty. */
export type Rule = readonly [pattern: RegExp, apply: (match: string, ...groups: string[]) => void];

/** The ways to write that a cell holds nothing, and that it is unknown. */
export const NONE = anyOf(
  /[-−]1(?!\d)|[-–—−_⊥∅·]+(?![\d>])|\{\s*\}/,
  /(?:none|nothing|null|nil|empty|n\/a)\b/,
);
export const NOT_KNOWN = /\?+|(?:unknown|not known|not shown|not given)\b/;
/** The cells of a column that asks a question. */
export const YES = /(?:yes|true)\b|[✓✔☑]/;
export const NO = /(?:no|false)\b|[✗✘×☐]/;
/** These words belong to a sentence, and are never the name of a value. */
export const NO_NAME =
  /(?:and|then|but|from|to|too|by|with|in|on|at|for|of|the|not|also|already|yet|again|well)\b/;

/** Punctuation and conjunctions, which only separate two things that a replica did or holds. */
const SEPARATOR = /(?:[\s,;:=()[\]{}<>⟨⟩→']|->|\.(?!\.)|(?:and|then|but|so far)\b)/iy;

/** Builds a pattern from others, each of which counts as one group. */
export function exactPattern(texts: TemplateStringsArray, ...parts: readonly RegExp[]): RegExp {
  return new RegExp(String.raw(texts, ...parts.map(({ source }) => `(?:${source})`)), 'u');
}

/** Like `exactPattern`, but it ignores case. */
export function pattern(texts: TemplateStringsArray, ...parts: readonly RegExp[]): RegExp {
  return new RegExp(exactPattern(texts, ...parts), 'iu');
}

export function anyOf(...parts: readonly RegExp[]): RegExp {
  return new RegExp(parts.map(({ source }) => source).join('|'), 'iu');
}

export function isWhole(part: RegExp, text: string): boolean {
  return pattern`^${part}$`.test(text.trim());
}

/** At each place, the first rule that matches there is applied. */
export function scan(phrase: Phrase, rules: readonly Rule[], expected: string): void {
  const { text } = phrase;
  const all = [...rules, [SEPARATOR, () => undefined] as Rule];
  const sticky = all.map(([{ source }, apply]) => ({ matcher: new RegExp(source, 'iuy'), apply }));
  let at = 0;
  while (at < text.length) {
    const start = at;
    for (const { matcher, apply } of sticky) {
      matcher.lastIndex = at;
      const [match = '', ...groups] = matcher.exec(text) ?? [];
      if (match === '') continue;
      apply(match, ...groups.map((group = '') => group));
      at += match.length;
      break;
    }
    if (at === start) throw new TextMistake(expected, { ...phrase, text: text.slice(at) });
  }
}

/** A cell of a table as a phrase of its own: "promised ballot: 5". */
export function withHeading({ heading, text, ...rest }: Phrase): Phrase {
  return { ...rest, text: heading === undefined ? text : `${heading}: ${text}` };
}
