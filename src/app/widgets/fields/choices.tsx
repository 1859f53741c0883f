/** Controls for one value of a lie: a number, one of several values, or some of them. */

import type { LieChoice } from '../../../core/kernel/lie.ts';
import { useNamed } from '../names.ts';
import { Checkbox } from './checkbox.tsx';
import { NumberedEntry } from './numbered-entry.tsx';
import { Select } from './select.tsx';

/** Either the id for a label, or the label itself where none is visible. */
interface LabelProps {
  readonly id?: string;
  readonly label?: string;
}

interface NumberChoiceProps extends LabelProps {
  /** What the number counts, if that may be slots or views. */
  readonly noun?: string;
  readonly least: number;
  readonly most: number;
  readonly isWhole: boolean;
  readonly value: unknown;
  readonly onChange: (value: number) => void;
}

export function NumberChoice(props: NumberChoiceProps) {
  const { id, label, noun = '', least, most, isWhole, value, onChange } = props;
  return (
    <NumberedEntry
      noun={noun}
      id={id}
      className="input lie-number"
      aria-label={label}
      range={{ min: least, max: most, decimals: isWhole ? 0 : 3 }}
      value={typeof value === 'number' ? value : null}
      onChange={(typed) => typed !== null && onChange(typed)}
    />
  );
}

interface OneOfProps extends LabelProps {
  readonly choices: readonly LieChoice[];
  readonly value: unknown;
  readonly onChange: (value: LieChoice['value']) => void;
}

export function OneOf({ id, label, choices, value, onChange }: OneOfProps) {
  const named = useNamed();
  return (
    <Select
      id={id}
      aria-label={label}
      value={choices.findIndex((choice) => choice.value === value)}
      options={choices.map(({ text }, at) => [at, named(text)])}
      onChange={(at) => onChange(choices[at]?.value ?? null)}
    />
  );
}

interface SomeOfProps {
  readonly choices: readonly LieChoice[];
  /** The list of the chosen values. */
  readonly value: unknown;
  readonly onChange: (value: (string | number)[]) => void;
}

/** Belongs in a fieldset. */
export function SomeOf({ choices, value, onChange }: SomeOfProps) {
  const named = useNamed();
  const chosen: readonly (string | number)[] = Array.isArray(value) ? value : [];
  return choices.map((choice) => {
    const own = choice.value as string | number;
    const toggled = chosen.includes(own) ? chosen.filter((other) => other !== own) : [...chosen, own];
    return (
      <Checkbox
        key={choice.text}
        label={named(choice.text)}
        checked={chosen.includes(own)}
        onChange={() => onChange(toggled)}
      />
    );
  });
}
