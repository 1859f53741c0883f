/**
 * The radio group for what one replica, or one group, hears. An impossible option takes the focus like any
 * other, so that it can say why it is impossible.
 */

import { VolumeX } from 'lucide-react';
import {
  type CSSProperties,
  type MouseEvent,
  type ReactNode,
  startTransition,
  useId,
  useOptimistic,
} from 'react';
import type { OptionId } from '../../../session/frames/liar-choice.ts';
import { ValueChip } from '../../parts/value-chip.tsx';
import { useNamed } from '../../widgets/names.ts';
import type { NamedOption } from './options.ts';
import { countColumns } from './places.ts';

/** The sentence of an impossible option, and the element that it belongs to. */
export interface Refusal {
  readonly sentence: string;
  readonly anchor: Element;
}

interface PickerProps {
  readonly label: string;
  readonly options: readonly NamedOption[];
  readonly selected: OptionId;
  readonly style?: CSSProperties | undefined;
  readonly onSelect: (option: OptionId) => Promise<unknown>;
  readonly onRefusal: (refusal: Refusal | null) => void;
}

export function Picker({ label, options, selected, style, onSelect, onRefusal }: PickerProps): ReactNode {
  const named = useNamed();
  const name = useId();
  // The engine runs the instant again before it answers, which takes a while with many replicas.
  const [shown, show] = useOptimistic(selected);
  const select = ({ id, cannot }: NamedOption): void => {
    if (cannot !== undefined) return;
    startTransition(async () => {
      show(id);
      await onSelect(id);
    });
  };
  const explain = ({ cannot }: NamedOption, anchor: Element): void =>
    onRefusal(cannot === undefined ? null : { sentence: cannot, anchor });
  const leave = ({ currentTarget, relatedTarget }: MouseEvent): void => {
    const isOnTip = relatedTarget instanceof Element && relatedTarget.matches('.choice-refusal');
    if (!isOnTip && !currentTarget.matches(':focus')) onRefusal(null);
  };
  return (
    <div
      className="choice-picker"
      role="radiogroup"
      aria-label={named(label)}
      style={{ ...style, '--columns': countColumns(options) }}
    >
      {options.map((option) => (
        <label key={option.id} className="choice-option">
          <input
            type="radio"
            name={name}
            checked={option.id === shown}
            title={option.cannot === undefined ? named(option.name) : undefined}
            aria-label={named(option.name)}
            aria-disabled={option.cannot !== undefined}
            aria-description={named(option.cannot)}
            onChange={() => select(option)}
            onClick={({ currentTarget }) => explain(option, currentTarget)}
            onFocus={({ currentTarget }) => explain(option, currentTarget)}
            onMouseEnter={({ currentTarget }) => explain(option, currentTarget)}
            onBlur={() => onRefusal(null)}
            onMouseLeave={leave}
          />
          <OptionFace option={option} />
        </label>
      ))}
    </div>
  );
}

function OptionFace({ option: { letter, words } }: { readonly option: NamedOption }): ReactNode {
  const named = useNamed();
  return (
    <span className="choice-face" aria-hidden="true">
      {named(words)}
      {letter !== null && <ValueChip name={letter} />}
      {letter === null && words === null && <VolumeX size="1.3em" />}
    </span>
  );
}
