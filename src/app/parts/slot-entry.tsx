/** The filter's field for a slot. It takes the numbers that the run shows. */
import type { ReactElement } from 'react';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { parseSlot, slots } from '../store/state/filter.ts';
import { NumberedEntry } from '../widgets/fields/numbered-entry.tsx';

interface SlotEntryProps {
  readonly id: string;
  readonly size?: number;
  readonly placeholder?: string;
  /** How long the search waits for further typing. */
  readonly restMs?: number;
}

export function SlotEntry({ restMs, ...input }: SlotEntryProps): ReactElement {
  const slot = useUi(({ filter }) => parseSlot(filter));
  const { setFilter } = useActions();
  return (
    <NumberedEntry
      {...input}
      noun="slot"
      range={slots}
      value={slot}
      onChange={(typed) => void setFilter({ slot: String(typed ?? '') }, restMs)}
    />
  );
}
