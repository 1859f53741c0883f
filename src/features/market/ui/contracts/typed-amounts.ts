/** Reads the numbers of a contract as they were typed. */
import { parseUnits } from '../../../../core/kernel/amount.ts';
import { btc, usd } from '../../../../core/kernel/assets.ts';
import { type Notation, readDecimal, trimDecimalZeros } from '../../../../core/scenario/formats/numbers.ts';

/** The editor shows dollars as 66,000. Bitcoins have no thousands separator, so 1,125 is ambiguous. */
const notations = {
  dollars: { decimals: usd.decimals, units: [usd.name, ...usd.signs], showsGroups: true },
  bitcoins: { decimals: btc.decimals, units: [btc.name, ...btc.signs] },
  percent: { decimals: 16, units: ['%'] },
  whole: { decimals: 0, showsGroups: true },
} as const satisfies Record<string, Notation & { readonly decimals: number }>;

export type AmountNotation = keyof typeof notations;

/** In smallest units: for percent, 10^-18 of the whole. Null if the text is invalid or ambiguous. */
export function parseContractAmount(text: string, notation: AmountNotation): bigint | null {
  const read = readDecimal(text, notations[notation]);
  return read.ok ? parseUnits(trimDecimalZeros(read.value), notations[notation].decimals) : null;
}

/** For a text with two readings, a way to write each: "66000 or 66". */
export function waysToWrite(text: string, notation: AmountNotation): string | undefined {
  const read = readDecimal(text, notations[notation]);
  return !read.ok && read.isUnclear ? read.expected : undefined;
}
