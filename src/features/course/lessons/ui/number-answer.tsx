/** The field of a question that asks for a number. If it stays empty, the step runs without a prediction. */
import { type Ref, useState } from 'react';
import { NumberField } from '../../../../app/widgets/fields/number-field.tsx';
import { readTyped } from '../../../../app/widgets/fields/typed.ts';
import './number-answer.css';

interface NumberAnswerProps {
  /** The main button submits it, as Enter does. */
  readonly form: Ref<HTMLFormElement> | undefined;
  readonly onGuess: (number: number | undefined) => void;
}

export function NumberAnswer({ form, onGuess }: NumberAnswerProps) {
  const [text, setText] = useState('');
  const [problem, setProblem] = useState<string | null>(null);
  return (
    <form
      ref={form}
      className="number-answer"
      onSubmit={(submit) => {
        submit.preventDefault();
        const read = text.trim() === '' ? undefined : readTyped(text, { decimals: 8, showsGroups: true });
        if (typeof read === 'string') return setProblem(read);
        // The field goes away, and the keyboard goes on from the main button.
        submit.currentTarget.closest('main')?.querySelector<HTMLElement>('.button.large.primary')?.focus();
        onGuess(read);
      }}
    >
      <NumberField
        label="Your number"
        width={120}
        value={text}
        problem={problem}
        onChange={(typed) => {
          setText(typed);
          setProblem(null);
        }}
      />
    </form>
  );
}
