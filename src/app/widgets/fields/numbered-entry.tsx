/**
 * The input for a slot or a view, whatever the protocol calls them. It shows and takes the numbers of the
 * scenario, while its props and its `onChange` have those of the simulator.
 */
import type { ComponentProps, ReactElement } from 'react';
import { readShownNumber, renumberingOf, toShownNumber } from '../../../core/text/display-names.ts';
import { useNames } from '../names.ts';
import { NumberEntry } from './number-entry.tsx';

interface NumberedEntryProps extends ComponentProps<typeof NumberEntry> {
  /** What the number counts, such as "last term". A number of anything else stays as it is. */
  readonly noun: string;
}

export function NumberedEntry({ noun, ...entry }: NumberedEntryProps): ReactElement {
  const renumbering = renumberingOf(noun, useNames());
  if (renumbering === null) return <NumberEntry {...entry} />;
  const { min = 0, max } = entry.range;
  // A field that reaches below 0 uses that number for "none", in any numbering.
  const none = min < 0 && renumbering.offset > 0 ? min : undefined;
  const show = (number: number): number => (number === none ? number : toShownNumber(number, renumbering));
  const read = (shown: number): number => (shown === none ? shown : readShownNumber(shown, renumbering));
  const range = {
    min: show(none === undefined ? min : 0),
    ...(max !== undefined && max < Number.MAX_SAFE_INTEGER && { max: show(max) }),
    decimals: renumbering.decimals,
  };
  return (
    <NumberEntry
      {...entry}
      range={range}
      none={none}
      value={entry.value === null ? null : show(entry.value)}
      onChange={(typed) => entry.onChange(typed === null ? null : read(typed))}
    />
  );
}
