/** Puts the replicas in order, and adds those that a text counts but does not mention. */
import { Contradiction, type Phrase, type Remarks, TextMistake } from '../notation.ts';
import { keyOfName, OTHER_KIND } from './names.ts';
import type { Size } from './size.ts';

/** Numbered replicas are sorted, and count from 0 or from 1. Others keep the order of the text. */
export function listNames(
  mentions: readonly Phrase[],
  stated: Size | undefined,
  remarks: Remarks,
): readonly string[] {
  const distinct = mentions.filter(
    ({ text }, at) => mentions.findIndex((other) => keyOfName(other.text) === keyOfName(text)) === at,
  );
  if (stated?.names) return matchList(distinct, stated, stated.names);
  const size = stated && (stated.isExact || stated.count > distinct.length) ? stated : undefined;
  if (distinct.every(({ text }) => /\d$/.test(text))) return countNames(distinct, size, remarks);
  const extra = size && distinct[size.count];
  if (extra) throw new Contradiction(`only ${size.count} replicas`, size, extra);
  return addNames(
    distinct.map(({ text }) => text),
    size?.count ?? distinct.length,
  );
}

function numberOf(name: string): number {
  return Number(/\d+$/.exec(name)?.[0]);
}

/** The rows may spell a name in another way than the list. */
function matchList(mentions: readonly Phrase[], list: Phrase, listed: readonly string[]): readonly string[] {
  const prefix = mentions[0]?.text.replace(/\d+$/, '') ?? 'Replica ';
  const names = listed.map((name) => name.replace(/^Replica /, prefix));
  const keys = names.map(keyOfName);
  if (new Set(keys).size < keys.length) throw new TextMistake('each name only once', list);
  const stranger = mentions.find(({ text }) => !keys.includes(keyOfName(text)));
  if (stranger) throw new Contradiction('only replicas from the list', list, stranger);
  return names.toSorted((a, b) => numberOf(a) - numberOf(b) || 0);
}

function countNames(
  mentions: readonly Phrase[],
  size: Size | undefined,
  remarks: Remarks,
): readonly string[] {
  // Beside A1 and A2, P3 is a proposer.
  const letters = mentions.map(({ text }) => keyOfName(text).replace(/\d+$/, ''));
  const odd = mentions.find((_, at) => letters[at] !== letters[0]);
  if (odd !== undefined) throw new TextMistake(OTHER_KIND, odd);
  const sorted = mentions.toSorted((a, b) => numberOf(a.text) - numberOf(b.text));
  const numbers = sorted.map(({ text }) => numberOf(text));
  const prefix = sorted[0]?.text.replace(/\d+$/, '') ?? 'R';
  const count = size?.count ?? sorted.length;
  const isOpen = size !== undefined && numbers.every((number) => number > 0 && number < count);
  // Papers count replicas from 0, but servers, nodes and acceptors from 1.
  const first = numbers.includes(0) || (isOpen && /^r/i.test(prefix)) ? 0 : 1;
  for (const [at, name] of sorted.entries()) {
    const row = numberOf(name.text) - first;
    if (size && row >= count)
      throw new Contradiction(`only ${count} replicas, counted from ${first}`, size, name);
    if (!size && row !== at)
      throw new TextMistake(`replica number ${first + at}, or a size such as "n = 5"`, name);
  }
  const names = Array.from(
    { length: count },
    (_, row) => sorted[numbers.indexOf(first + row)]?.text ?? `${prefix}${first + row}`,
  );
  if (isOpen && sorted.length > 0 && !numbers.includes(first)) {
    const other = `${prefix}${first === 0 ? count : 0}`;
    remarks.explain(`We count from ${names[0]}. To count from ${1 - first}, add the line “${other}: ?”.`);
  }
  return names;
}

function addNames(names: readonly string[], count: number): readonly string[] {
  if (names.length === count) return names;
  const alphabet = [...(/^\p{Ll}/u.test(names[0] ?? '') ? 'abcdefghij' : 'ABCDEFGHIJ')].slice(0, count);
  if (names.every((name) => alphabet.includes(name))) return alphabet;
  const areLetters = names.every(({ length }) => length === 1);
  const further = areLetters ? alphabet : alphabet.map((_, at) => `Other ${at + 1}`);
  return [...new Set([...names, ...further])].slice(0, count);
}
