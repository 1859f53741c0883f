/** The line below the table. It explains the signs, and offers those that a phone's number pad lacks. */
import { Check, Minus, Plus, VenetianMask, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../../app/widgets/button.tsx';
import { setCell } from '../model/cells.ts';
import {
  type FateAnswer,
  NOTHING,
  type Place,
  type Situation,
  type SituationForm,
  UNKNOWN,
} from '../model/situation.ts';
import { setDetail, setNothing } from './edits.ts';

interface BoardKeyProps {
  readonly form: SituationForm;
  readonly situation: Situation;
  readonly marked: Pick<FateAnswer, 'marks' | 'liars'> | undefined;
  /** The field that has the focus. */
  readonly selected: Place | null;
  readonly showsDetails: boolean;
  readonly onShowDetails: (isShown: boolean) => void;
  readonly onChange: (situation: Situation) => void;
}

export function BoardKey(props: BoardKeyProps): ReactNode {
  const { form, situation, marked, selected, showsDetails, onShowDetails, onChange } = props;
  const { row = 0, column, detail } = selected ?? {};
  const enterUnknown = (): void => {
    if (detail !== undefined) onChange(setDetail(situation, row, detail, UNKNOWN));
    else if (column !== undefined) onChange(setCell(situation, row, column, UNKNOWN));
  };
  const enterNothing = (): void => {
    if (column !== undefined) onChange(setNothing(form, situation, row, column));
  };
  const hasEmptyCell =
    !form.isList && situation.rows.some((cells) => form.columns.some(({ input }, at) => input && !cells[at]));
  const unused = form.details?.filter(({ id }) => !situation.details?.[id]?.some(Boolean)) ?? [];
  const [first, second] = unused.map(({ title }) => `“${title}”`);
  return (
    <div className="hint flex-row situation-key">
      {form.columns.some(({ unknown }) => unknown === UNKNOWN) && (
        <>
          <Sign sign={UNKNOWN} word="unknown" onPress={selected && enterUnknown} />
          <Sign sign={NOTHING} word="nothing" onPress={column === undefined ? null : enterNothing} />
        </>
      )}
      {hasEmptyCell && (
        <span className="flex-inline">
          <kbd data-holds="empty">&nbsp;</kbd> not stated
        </span>
      )}
      {first && (
        <Button look="quiet" onClick={() => onShowDetails(!showsDetails)}>
          {showsDetails ? <Minus size={16} /> : <Plus size={16} />} {showsDetails ? 'Hide' : 'Add'}{' '}
          {second ? `${first} and more` : first}
        </Button>
      )}
      {Boolean(marked?.marks?.agrees?.length) && (
        <span className="flex-inline">
          <Check size={16} /> takes part
        </span>
      )}
      {Boolean(marked?.marks?.refuses?.length) && (
        <span className="flex-inline">
          <X size={16} /> refuses
        </span>
      )}
      {marked?.liars && (
        <span className="flex-inline">
          <VenetianMask size={16} /> lies in this answer
        </span>
      )}
    </div>
  );
}

interface SignProps {
  readonly sign: string;
  readonly word: 'unknown' | 'nothing';
  /** Null while no field can take the sign. It is then only explained. */
  readonly onPress: (() => void) | null;
}

function Sign({ sign, word, onPress }: SignProps): ReactNode {
  const face = (
    <>
      <kbd data-holds={word}>{sign}</kbd> {word}
    </>
  );
  if (onPress === null) return <span className="flex-inline situation-sign">{face}</span>;
  // The field keeps the focus. A keyboard types the sign itself, so Tab passes the button.
  return (
    <Button
      look="situation-sign"
      tabIndex={-1}
      onMouseDown={(press) => press.preventDefault()}
      onClick={onPress}
    >
      {face}
    </Button>
  );
}
