/** What the invariants of a market share. */

import { readableAmount } from '../../../../core/kernel/amount.ts';
import { usdText } from '../../../../core/kernel/assets.ts';
import type { SlotExecution } from '../../../../core/sim/world/trace-world.ts';

/** What contradicts an invariant, with the values that show it. */
export interface Breach {
  readonly fault: string;
  readonly values: Readonly<Record<string, string>>;
}

/** Returns null if the invariant holds. */
export type Check = (execution: SlotExecution) => Breach | null;

export function breach(name: string, values: Readonly<Record<string, unknown>>): Breach {
  const texts = Object.entries(values).map(([key, value]) => [key, String(value)]);
  return { fault: name, values: Object.fromEntries(texts) };
}

/** The first breach among several, if there is one. */
export function firstOf<T>(items: Iterable<T>, check: (item: T) => Breach | null): Breach | null {
  for (const item of items) {
    const found = check(item);
    if (found !== null) return found;
  }
  return null;
}

/** "1,234.50 USD", from the smallest unit. */
export function dollars(amount: bigint): string {
  return `${readableAmount(usdText(amount))} USD`;
}

/** "C66", from the number of a series. */
export function seriesName(code: number): string {
  return code.toString(36).toUpperCase();
}
