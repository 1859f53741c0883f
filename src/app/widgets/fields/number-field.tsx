/**
 * The inputs for numbers. They hold text, which `typed.ts` reads: a browser's own `type="number"` drops or
 * misreads commas without a word.
 */
import { type ComponentProps, useId } from 'react';

export interface NumberInputProps extends Omit<ComponentProps<'input'>, 'onChange' | 'type' | 'value'> {
  readonly value: string;
  readonly onChange: (text: string) => void;
}

/** The bare input. Whoever reads its text also shows the problem. */
export function NumberInput({ onChange, ...input }: NumberInputProps) {
  return (
    <input
      className="input is-number"
      inputMode="decimal"
      autoComplete="off"
      spellCheck={false}
      {...input}
      onChange={(change) => onChange(change.target.value)}
    />
  );
}

interface NumberFieldProps {
  readonly label: string;
  /** Accessible name, if `label` is too short to be understood alone. */
  readonly spoken?: string;
  readonly unit?: string;
  readonly value: string;
  /** What an empty field means. */
  readonly usual?: string;
  /** In CSS px. */
  readonly width?: number;
  readonly problem?: string | null | undefined;
  readonly onChange: (text: string) => void;
}

/** With a label, a unit and the problem, linked for screen readers. */
export function NumberField(props: NumberFieldProps) {
  const { label, spoken, unit, value, usual, width = 64, problem = null, onChange } = props;
  const id = useId();
  return (
    <div className="ctl-field flex-inline">
      <label className="field" htmlFor={id}>
        {label}
      </label>
      <NumberInput
        id={id}
        aria-label={spoken}
        aria-invalid={problem !== null}
        aria-describedby={problem === null ? undefined : `${id}p`}
        value={value}
        placeholder={usual}
        style={{ width }}
        onChange={onChange}
      />
      {unit !== undefined && <span className="field">{unit}</span>}
      {problem !== null && (
        <p id={`${id}p`} role="alert" className="problem ctl-under">
          {problem}
        </p>
      )}
    </div>
  );
}
