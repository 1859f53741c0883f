/** Reads the delay in a cell, with its unit. */
import {
  type DecimalMark,
  detectDecimalMark,
  readNumber,
  type WrittenNumber,
} from '../../../../core/scenario/formats/numbers.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { type DelayUnit, unitNamed } from './headings.ts';
import type { DelayEntry } from './source.ts';

const microseconds: Readonly<Record<DelayUnit, number>> = { s: 1e6, ms: 1e3, µs: 1, ns: 1e-3 };
/**
 * By decimal mark, the delay that rules it out: "8.321" ms is not 8321 ms. Tables do write a failed ping as
 * "3,000", so a comma needs more evidence.
 */
const absurdUs: Readonly<Record<DecimalMark, number>> = { ',': 2e6, '.': 10e6 };

export function isBlank(cell: WrittenNumber): boolean {
  return /^([-–—?x*.]*|#?n[./]?a\.?|nan|null|none|nil|inf|timeout|-1(\.0+)?)$/i.test(String(cell));
}

/** True also for a number that cannot be read, but not for a date or a name. */
export function looksNumeric(cell: string): boolean {
  return /^[-+<>~]? ?[.,]?\d[\d.,'\s]*(e[-+]?\d+)?\s*[\p{L}%]*$/iu.test(cell);
}

/** @param chosen the user's unit, for cells that have none */
export function parseMicroseconds(
  entry: DelayEntry,
  chosen: DelayUnit | undefined,
  mark: DecimalMark | null,
): Checked<number> {
  const word = /\p{L}{1,12}$/u.exec(String(entry.delay).slice(-12))?.[0] ?? '';
  const own = word === '' ? undefined : unitNamed(word);
  const read = readNumber(entry.delay, { mark, units: own === undefined ? [] : [word], min: 0 });
  if (!read.ok) return refuse(read.problem);
  return accept(read.value * microseconds[own ?? chosen ?? entry.measure.unit ?? 'ms']);
}

/** The decimal mark that a cell needs, or that makes the first unclear cells plausible. */
export function chooseDecimalMark(
  entries: readonly DelayEntry[],
  chosen: DelayUnit | undefined,
): DecimalMark | null {
  const marked = entries.filter(({ delay }) => typeof delay === 'string' && /[.,]/.test(delay));
  const isAbsurd = (entry: DelayEntry, mark: DecimalMark) => {
    const read = parseMicroseconds(entry, chosen, mark);
    return read.ok && read.value > absurdUs[mark] && !parseMicroseconds(entry, chosen, null).ok;
  };
  const shown = detectDecimalMark(new Set(marked.map(({ delay }) => delay)));
  const hasFewCommas = 2 * marked.length < entries.length && marked.some(({ delay }) => /,/.test(`${delay}`));
  if (shown !== null || hasFewCommas) return shown;
  const first = marked.slice(0, 1_000);
  const [mark = null, other] = (['.', ','] as const).filter(
    (candidate) => !first.some((e) => isAbsurd(e, candidate)),
  );
  return other === undefined ? mark : null;
}
