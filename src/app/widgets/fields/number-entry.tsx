/** An input for a number that reads its own text. */
import { useId, useState } from 'react';
import { clearText, type NumberRange } from '../../../core/scenario/formats/numbers.ts';
import { NumberInput, type NumberInputProps } from './number-field.tsx';
import { readTyped } from './typed.ts';

interface NumberEntryProps extends Omit<NumberInputProps, 'onChange' | 'value'> {
  readonly range: NumberRange;
  /** A number outside the range that the input takes too. */
  readonly none?: number | undefined;
  readonly value: number | null;
  /** Null while the text is no number of the range. */
  readonly onChange: (value: number | null) => void;
}

/** A panel that scrolls could hide the problem. */
function show(problem: HTMLElement | null): void {
  problem?.scrollIntoView({ block: 'nearest' });
}

/** While the text has a problem, the input says so and its form is not sent. */
export function NumberEntry({ range, none, value, onChange, ...input }: NumberEntryProps) {
  const id = useId();
  const [typed, setTyped] = useState<{ readonly text: string; readonly before: number | null } | null>(null);
  const readText = (text: string): number | string =>
    none !== undefined && text.trim() === String(none) ? none : readTyped(text, range);
  const read = typed === null ? null : readText(typed.text);
  // A value that somebody else has set replaces the text.
  const isOwn = typeof read === 'string' ? value === null || value === typed?.before : value === read;
  const text = isOwn && typed !== null ? typed.text : clearText(value ?? '');
  const problem = isOwn && typeof read === 'string' && (text !== '' || value !== null) ? read : null;
  const type = (next: string) => {
    const number = readText(next);
    setTyped({ text: next, before: value });
    onChange(typeof number === 'number' ? number : null);
  };
  return (
    <span className="ctl-field flex-inline">
      <NumberInput
        {...input}
        ref={(element) => element?.setCustomValidity(problem ?? '')}
        aria-invalid={problem !== null}
        aria-describedby={problem === null ? undefined : id}
        value={text}
        onChange={type}
      />
      {problem !== null && (
        <span id={id} ref={show} role="alert" className="problem ctl-under is-narrow">
          {problem}
        </span>
      )}
    </span>
  );
}
