/** What the packs' practice shares with the general mechanism. */
import type { ChoiceSpec } from './tables.ts';

export const wait = { action: 'wait', text: 'Wait for a message or a timer' } as const satisfies ChoiceSpec;

/** Both ends are included. */
export function range(first: number, last: number): readonly number[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => first + index);
}

/** Each member once, without the missing ones. */
export function distinct<T>(list: readonly (T | null | undefined)[]): readonly T[] {
  return [...new Set(list)].filter((member) => member !== null && member !== undefined);
}

/** The `whyNot` of a step that needs more votes than the replica has. */
export const TOO_FEW = '{hasEnough ?  : {counted}}';
