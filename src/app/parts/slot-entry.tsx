/** The filter's field for a slot. It takes the numbers that the run shows. */
import type { ReactElement } from 'react';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { parseSlot, slots } from '../store/state/filter.ts';
import { NumberEntry } from '../widgets/fields/number-entry.tsx';
import { useNames } from '../widgets/names.ts';

interface SlotEntryProps {
  readonly id: string;
  readonly size?: number;
  readonly placeholder?: string;
  /** How long the search waits for further typing. */
  readonly restMs?: number;
}

export function SlotEntry({ restMs, ...input }: SlotEntryProps): ReactElement {
  const slot = useUi(({ filter }) => parseSlot(filter));
  const offset = useNames()?.slotOffset ?? 0;
  const { setFilter } = useActions();
  return (
    <NumberEntry
      {...input}
      range={{ ...slots, min: slots.min + offset }}
      value={slot === null ? null : slot + offset}
      onChange={(typed) => void setFilter({ slot: typed === null ? '' : String(typed - offset) }, restMs)}
    />
  );
}
