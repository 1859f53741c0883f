/** Reads a text without names. Each line is a replica, and so is each part of `1 1; 1` or `[[1, 1], [1]]`. */
import { type Notation, type Phrase, TextMistake } from '../notation.ts';
import { isOutcome } from '../outcomes.ts';
import { countsUp, isIndexLine, isQuestion } from './asides.ts';
import type { Mentions } from './mention.ts';
import { isWhole, pattern } from './scan.ts';
import { listSizes } from './size.ts';

export function readUnnamedRows(written: readonly Phrase[], notation: Notation): Mentions {
  const lines = written.map(({ line, text }) => ({ line, text: text.trim() }));
  const asides = lines.filter((line) => isTitle(line.text, notation) || listSizes(line).length > 0);
  const rows = lines.filter((line) => !asides.includes(line)).flatMap(splitRows);
  checkRowNumbers(rows);
  const mentions = rows.map((row, at) => ({ name: { line: row.line, text: `R${at}` }, phrases: [row] }));
  return { mentions, asides };
}

function isTitle(text: string, { heading }: Notation): boolean {
  if (!/^\|?\s*\p{L}/u.test(text)) return false;
  const isSetting = isWhole(pattern`(?=current)${heading}:\s*\d+`, text);
  return isQuestion(text) || isOutcome(text) || /^[^;]*:$/.test(text) || isIndexLine(text) || isSetting;
}

function splitRows({ line, text }: Phrase): readonly Phrase[] {
  const nested = /^\[\s*(\[.*\])\s*\]$/.exec(text)?.[1];
  const parts = (nested?.replace(/\]\s*,?\s*\[/g, '];[') ?? text).split(';');
  const rows = parts.map((part) => part.replace(/"|^\s*\||\|\s*$/g, '').replaceAll('|', ','));
  const filled = rows.filter((row) => row.trim() !== '');
  return (filled.length === 1 ? filled : rows).map((row) => ({ line, text: row.trim() }));
}

/** The lines may be a table whose first column counts them. */
function checkRowNumbers(rows: readonly Phrase[]): void {
  const [first, second, third] = rows;
  if (first === undefined || third === undefined || first.line === second?.line) return;
  const numbers = rows.flatMap(({ text }) => /^\d(?=[\s,]+\S)/.exec(text) ?? []);
  if (numbers.length === rows.length && Number(numbers[0]) <= 1 && countsUp(numbers))
    throw new TextMistake('"R0:" before each row, since its first number could be a name or a cell', first);
}
