/** The table of a situation: one row for each replica, with the marks of the answer that is in focus. */

import { Check, Crown, VenetianMask, X } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useState } from 'react';
import type { ValueColour } from '../../../app/theme/tokens.ts';
import { nameOfRow, numberColumns, setCell } from '../model/cells.ts';
import { LEADS } from '../model/leaders.ts';
import {
  type FateAnswer,
  type FollowUp,
  type MarkRole,
  NOTHING,
  type Place,
  type RowNote,
  type Situation,
  type SituationForm,
  UNKNOWN,
} from '../model/situation.ts';
import { BoardKey } from './board-key.tsx';
import { Cell, NEXT_ENTRY, Tick } from './cell.tsx';
import { colourOfName, listValues, setCells, setDetail, setDown, valueInCell } from './edits.ts';
import { Sentences } from './sentences.tsx';
import './board.css';

interface BoardProps {
  readonly form: SituationForm;
  readonly situation: Situation;
  readonly onChange: (situation: Situation) => void;
  /** A preview has none of the following, because it has no answers. */
  readonly notes?: readonly (RowNote | null)[] | undefined;
  readonly isOutdated?: boolean;
  readonly marked?: Pick<FateAnswer, 'marks' | 'liars'> | undefined;
  readonly mistake?: Place | undefined;
  readonly questions?: readonly FollowUp[] | undefined;
  readonly onAsk?: (questions: readonly FollowUp[]) => void;
}

export function Board(props: BoardProps): ReactNode {
  const { situation, marked, onChange } = props;
  const form = numberColumns(props.form, situation);
  const [selected, setSelected] = useState<Place | null>(null);
  const [showsAll, setShowsAll] = useState(false);
  // A column must stay while the user deletes its last detail.
  const details = (form.details ?? []).filter(
    ({ id }) => showsAll || id === selected?.detail || situation.details?.[id]?.some(Boolean),
  );
  const letters = Math.max(...situation.rows.map((_, row) => nameOfRow(situation, row).length));
  const width = Math.max(...situation.rows.map((cells) => countCells(form, cells)));
  const columns = Array.from({ length: width }, (_, column) => column);
  return (
    <div
      className="table-scroll situation-board"
      data-list={form.isList}
      data-folded={details.length < (form.details?.length ?? 0)}
      style={{
        '--columns': width,
        '--details': details.length,
        '--letters': letters,
        '--rows': situation.rows.length,
      }}
    >
      <table
        aria-label={form.title}
        onKeyDown={moveByKey}
        onBlur={({ currentTarget, relatedTarget }) => {
          if (!currentTarget.contains(relatedTarget)) setSelected(null);
        }}
      >
        <thead>
          <tr>
            <td />
            <th scope="col">down</th>
            {details.map(({ id, title }) => (
              <th key={id} scope="col" className="situation-detail">
                {title}
              </th>
            ))}
            {columns.map((column) => (
              <th key={column} scope="col" className={classOfColumn(form, column)}>
                {form.isList ? column + (situation.firstIndex ?? 1) : form.columns[column]?.title}
              </th>
            ))}
            <td />
          </tr>
        </thead>
        <tbody>
          {[...situation.rows.keys()].map((row) => (
            <Row
              key={row}
              {...props}
              form={form}
              row={row}
              columns={columns}
              details={details}
              onSelect={setSelected}
            />
          ))}
        </tbody>
      </table>
      <Sentences situation={situation} onChange={onChange} />
      <BoardKey
        form={form}
        situation={situation}
        marked={marked}
        selected={selected}
        showsDetails={showsAll}
        onShowDetails={setShowsAll}
        onChange={onChange}
      />
    </div>
  );
}

/** A narrow screen keeps the values in their columns, and moves the check boxes below them. */
function classOfColumn({ columns }: SituationForm, column: number): string | undefined {
  return columns[column]?.choices?.length === 1 ? undefined : 'situation-value';
}

/** A list ends with an empty cell for the next entry, unless it is said to hold nothing. */
function countCells({ isList, columns }: SituationForm, cells: readonly string[]): number {
  if (!isList) return Math.max(cells.length, columns.length);
  const isClosed = cells.length >= columns.length || cells.at(-1) === NOTHING;
  return isClosed ? cells.length : cells.length + 1;
}

interface RowProps extends BoardProps {
  readonly row: number;
  readonly columns: readonly number[];
  readonly details: NonNullable<SituationForm['details']>;
  readonly onSelect: (place: Place | null) => void;
}

function Row({ row, columns, details, onSelect, ...props }: RowProps): ReactNode {
  const { form, situation, marked, mistake, questions = [], onChange, onAsk } = props;
  const cells = situation.rows[row] ?? [];
  const name = nameOfRow(situation, row);
  const values = listValues(form, situation);
  const isAt = (column?: number, detail?: string) => (place: Place) =>
    place.row === row && place.column === column && place.detail === detail;
  const markAt = (column?: number, detail?: string): MarkRole | undefined =>
    ROLES.find((role) => marked?.marks?.[role]?.some(isAt(column, detail)));
  const questionsAt = (column?: number): readonly FollowUp[] =>
    questions.filter(({ places }) => places.some(isAt(column)));
  // A ticked box, such as "lies", describes the whole row.
  const ticked = form.columns.findIndex(({ choices }, column) => choices?.length === 1 && cells[column]);
  const isShown = (column: number): boolean =>
    ticked < 0 ? column < countCells(form, cells) : column === ticked;
  const isDown = situation.down?.includes(row) ?? false;
  const isLiar = marked?.liars?.includes(row) ?? false;
  return (
    <tr data-mark={markAt()}>
      <th scope="row">
        <RowName name={name} mark={markAt()} isLiar={isLiar} questions={questionsAt()} onAsk={onAsk} />
      </th>
      <td className="situation-down">
        {(ticked < 0 || isDown) && (
          <Tick
            rowName={name}
            word="down"
            isOn={isDown}
            onChange={(isOn) => onChange(setDown(situation, row, isOn))}
          />
        )}
      </td>
      {details.map(({ id, title, choices }) => (
        <td
          key={id}
          className="situation-detail"
          data-mark={markAt(undefined, id)}
          data-column={title}
          data-detail={id}
          onFocus={() => onSelect({ row, detail: id })}
        >
          <Cell
            column={{ title, input: id === LEADS ? 'name' : 'number', unknown: UNKNOWN }}
            options={
              choices === 'replicas'
                ? [NOTHING, ...situation.rows.map((_, at) => nameOfRow(situation, at))]
                : choices
            }
            rowName={name}
            text={situation.details?.[id]?.[row] ?? ''}
            isInvalid={mistake !== undefined && isAt(undefined, id)(mistake)}
            mark={markAt(undefined, id) ?? markAt()}
            placeholder={UNKNOWN}
            onChange={(text) => onChange(setDetail(situation, row, id, text))}
          />
        </td>
      ))}
      {columns.map((column) => {
        const definition = form.columns[column] ?? { title: `column ${column + 1}`, input: 'number' };
        const set = definition.choices ? setCell : setCells;
        return (
          <td
            key={column}
            className={classOfColumn(form, column)}
            data-mark={markAt(column)}
            onFocus={() => onSelect(definition.choices ? null : { row, column })}
          >
            {isShown(column) && (
              <Cell
                column={definition}
                rowName={name}
                text={cells[column] ?? ''}
                colour={colourOf(form, cells, column, values, markAt(column))}
                isInvalid={mistake !== undefined && (isAt(column)(mistake) || isAt()(mistake))}
                placeholder={form.isList && column === cells.length ? NEXT_ENTRY : undefined}
                mark={markAt(column) ?? markAt()}
                usualValue={values[0]}
                onChange={(text) => onChange(set(situation, row, column, text))}
                onClick={() => onAsk?.(questionsAt(column))}
              />
            )}
          </td>
        );
      })}
      <td className="situation-note" data-outdated={props.isOutdated}>
        <Note
          note={props.notes?.[row] ?? null}
          isOnly={props.notes?.filter((note) => note?.canLead).length === 1}
        />
      </td>
    </tr>
  );
}

const ROLES: readonly MarkRole[] = ['clash', 'subject', 'rival', 'agrees', 'refuses'];

/** Named values always have their colour. Otherwise the subject of the question and its rivals get one. */
function colourOf(
  form: SituationForm,
  cells: readonly string[],
  column: number,
  values: readonly string[],
  mark: MarkRole | undefined,
): ValueColour | undefined {
  if (values.length === 0) return mark === 'subject' ? 'valueA' : mark === 'rival' ? 'valueB' : undefined;
  // A marked ballot takes the colour of the value beside it.
  const value = valueInCell(form, cells, column) || (mark && valueInCell(form, cells, column + 1));
  return colourOfName(values, value);
}

interface RowNameProps {
  readonly name: string;
  readonly mark: MarkRole | undefined;
  /** True if the marked answer lets this replica lie. */
  readonly isLiar: boolean;
  readonly questions: readonly FollowUp[];
  readonly onAsk: BoardProps['onAsk'];
}

function RowName({ name, mark, isLiar, questions, onAsk }: RowNameProps): ReactNode {
  const [question] = questions;
  return (
    <span className="flex-line">
      {question === undefined ? (
        <span translate="no">{name}</span>
      ) : (
        <button type="button" className="bare" title={question.text} onClick={() => onAsk?.(questions)}>
          <span translate="no">{name}</span>
        </button>
      )}
      {isLiar && <VenetianMask size={18} role="img" aria-label="lies in this answer" />}
      {mark === 'agrees' && <Check size={18} role="img" aria-label="takes part" />}
      {mark === 'refuses' && <X size={18} role="img" aria-label="refuses" />}
    </span>
  );
}

/** The crown marks a leader, so it is left out while several replicas could become the next one. */
function Note({ note, isOnly }: { readonly note: RowNote | null; readonly isOnly: boolean }): ReactNode {
  if (note === null) return null;
  return (
    <>
      {note.canLead ? (
        <strong className="flex-inline">
          {isOnly && <Crown size={16} />} {note.text}
        </strong>
      ) : (
        <span>{note.text}</span>
      )}{' '}
      {note.detail && <span>{note.detail}</span>}
    </>
  );
}

/** The fields behave like the cells of a spreadsheet, and a space or a comma goes on to the next one. */
function moveByKey(press: KeyboardEvent<HTMLTableElement>): void {
  const field = press.target;
  if (!(field instanceof HTMLInputElement) || field.type !== 'text') return;
  const { key } = press;
  const isAtStart = field.selectionStart === 0;
  const isAtEnd = field.selectionEnd === field.value.length;
  const down = key === 'ArrowDown' || key === 'Enter' ? 1 : key === 'ArrowUp' ? -1 : 0;
  const endsCell = [' ', ','].includes(key) && field.closest('td')?.dataset.detail !== LEADS;
  const goesRight = endsCell || (key === 'ArrowRight' && isAtEnd);
  const goesLeft = (key === 'ArrowLeft' && isAtStart) || (key === 'Backspace' && field.value === '');
  if (down === 0 && !goesRight && !goesLeft) return;
  press.preventDefault();
  const fieldsOf = (row: Element | null | undefined): readonly HTMLInputElement[] => [
    ...(row?.querySelectorAll<HTMLInputElement>('input[type=text]') ?? []),
  ];
  const row = field.closest('tr');
  const at = fieldsOf(row).indexOf(field);
  const fields = fieldsOf(press.currentTarget.rows[(row?.rowIndex ?? 0) + down]);
  const column = key === 'Enter' ? 0 : at + Number(goesRight) - Number(goesLeft);
  fields[Math.min(column, fields.length - 1)]?.focus();
}
