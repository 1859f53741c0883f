/**
 * The letter of a contested value on its colour, as on the stage. Renders nothing while the slot has only
 * one value.
 */
import type { Digest, Slot } from '../../core/kernel/ids.ts';
import { createLetterLookup, valueKey } from '../format/values.ts';
import { useUi } from '../store/hooks/use-store.ts';
import { ValueChip } from './value-chip.tsx';

interface ValueLetterProps {
  readonly slot: Slot | null;
  readonly digest: Digest | null;
}

export function ValueLetter({ slot, digest }: ValueLetterProps) {
  const letter = useLetter(slot, digest);
  if (letter === null) return null;
  return (
    <span>
      <span className="visually-hidden">value </span>
      <ValueChip name={letter} />
    </span>
  );
}

/** Null while the slot has only one value. */
export function useLetter(slot: Slot | null, digest: Digest | null): string | null {
  return useUi(({ frame }) =>
    frame === null ? null : (createLetterLookup(frame).get(valueKey(slot, digest)) ?? null),
  );
}
