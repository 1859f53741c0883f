/** One cell of a situation's table: a field, a check box, or a choice with a field beside it. */
import type { ReactNode } from 'react';
import type { ValueColour } from '../../../app/theme/tokens.ts';
import { Checkbox } from '../../../app/widgets/fields/checkbox.tsx';
import { Select } from '../../../app/widgets/fields/select.tsx';
import { type MarkRole, NOTHING, type SituationColumn } from '../model/situation.ts';
import { MAX_TYPED, splitCell, splitWords } from './edits.ts';

interface CellProps {
  readonly column: SituationColumn;
  /** The cell holds one of these, or is empty. */
  readonly options?: readonly string[] | undefined;
  readonly rowName: string;
  readonly text: string;
  readonly colour?: ValueColour | undefined;
  readonly mark: MarkRole | undefined;
  readonly isInvalid: boolean;
  readonly placeholder?: string | undefined;
  /** The value that a new choice begins with. */
  readonly usualValue?: string | undefined;
  /** Without choices, the text may hold several cells. */
  readonly onChange: (text: string) => void;
  readonly onClick?: () => void;
}

const MARK_MEANINGS: Readonly<Partial<Record<MarkRole, string>>> = {
  clash: 'This cell is part of a contradiction.',
  subject: 'The question is about this value.',
  rival: 'This value competes with the one in question.',
};

export function Cell(props: CellProps): ReactNode {
  const { column, options, rowName, text, colour, placeholder, usualValue = 'A', onChange } = props;
  const { title, choices, plainChoices = [], input } = column;
  const label = `${rowName}, ${title}`;
  const meaning = props.mark && MARK_MEANINGS[props.mark];
  const [choice, typed] = splitCell(text, choices !== undefined);
  if (choices?.length === 1) {
    const [word = ''] = choices;
    return (
      <Tick
        rowName={rowName}
        word={word}
        isOn={text !== ''}
        onChange={(isOn) => onChange(isOn ? word : '')}
      />
    );
  }
  const takesInput = (word: string): boolean => word !== '' && !plainChoices.includes(word);
  return (
    <div
      className="situation-cell flex-line"
      data-colour={colour}
      data-holds={classify(column, text || placeholder)}
    >
      {options && (
        <Select
          aria-label={label}
          title={meaning}
          aria-invalid={props.isInvalid}
          value={text}
          options={[...new Set(['', ...options, text])].map((word) => [word, word || (placeholder ?? '')])}
          onChange={onChange}
        />
      )}
      {choices && (
        <Select
          aria-label={label}
          title={meaning}
          value={choice}
          options={[...new Set(['', ...choices, choice])].map((word) => [word, word])}
          onChange={(word) => onChange(takesInput(word) ? `${word} ${typed || usualValue}` : word)}
        />
      )}
      {!options && (!choices || takesInput(choice)) && (
        <input
          type="text"
          aria-label={choices ? `${label}, value` : label}
          title={meaning}
          aria-invalid={props.isInvalid}
          inputMode={input === 'number' ? 'decimal' : 'text'}
          autoComplete="off"
          spellCheck={false}
          maxLength={MAX_TYPED}
          size={Math.max(1, typed.length)}
          placeholder={placeholder}
          value={typed}
          onFocus={({ target }) => target.select()}
          onClick={props.onClick}
          onChange={({ target: { value } }) =>
            onChange(choices ? `${choice} ${splitWords(value).join(' ')}` : value)
          }
        />
      )}
    </div>
  );
}

/** Undefined for a cell with an entry. */
function classify({ unknown, plainChoices }: SituationColumn, text = ''): string | undefined {
  if (text === unknown) return 'unknown';
  if (text === NOTHING || plainChoices?.includes(text)) return 'nothing';
  return text === '' || text === NEXT_ENTRY ? 'empty' : undefined;
}

/** The placeholder of the cell after the end of a list. */
export const NEXT_ENTRY = '+';

interface TickProps {
  readonly rowName: string;
  readonly word: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

/** Its word is seen only where the table has no headings. */
export function Tick({ rowName, word, isOn, onChange }: TickProps): ReactNode {
  const label = (
    <>
      <span className="visually-hidden">{`${rowName} ${word}`}</span>
      <span className="situation-word" aria-hidden="true">
        {word}
      </span>
    </>
  );
  return <Checkbox label={label} checked={isOn} onChange={onChange} />;
}
