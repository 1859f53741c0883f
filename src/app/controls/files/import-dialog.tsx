/** Asks for the few fields that a file's shape needs, and shows what its first rows will mean. */

import { Fragment, type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { findUnusedColumns, matchColumns } from '../../../core/scenario/rows/columns.ts';
import { PLUS_IS_IN, PLUS_IS_OUT } from '../../../core/scenario/rows/direction.ts';
import { PREVIEWED_ROWS, previewRows } from '../../../core/scenario/rows/shapes/preview.ts';
import {
  SHAPES,
  type ShapeChoice,
  type ShapeField,
  type ShapeId,
  toColumns,
} from '../../../core/scenario/rows/shapes/shapes.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import { formatCount, sentenceCase } from '../../format/names.ts';
import { Alert } from '../../widgets/alert.tsx';
import { Button } from '../../widgets/button.tsx';
import { Select } from '../../widgets/fields/select.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import type { ColumnQuestion } from './custom-columns.ts';
import { RowsPreview } from './rows-preview.tsx';
import '../../widgets/controls.css';
import './match-columns.css';

/** Resolves to null if the user cancels. The dialog has its own React root beside the app. */
export function askColumns(question: ColumnQuestion): Promise<ShapeChoice | null> {
  const place = document.body.appendChild(document.createElement('div'));
  const root = createRoot(place);
  return new Promise((resolve) => {
    const close = (choice: ShapeChoice | null): void => {
      root.unmount();
      place.remove();
      resolve(choice);
    };
    root.render(<ImportDialog question={question} onClose={close} />);
  });
}

interface ImportDialogProps {
  readonly question: ColumnQuestion;
  readonly onClose: (choice: ShapeChoice | null) => void;
}

/**
 * What the dialog returns when it is closed. A closed dialog gives the focus back; a removed one does not.
 */
const TAKEN = 'taken';

function ImportDialog({ question, onClose }: ImportDialogProps): ReactNode {
  const named = useNamed();
  const { application, file, table, first, check } = question;
  const [choice, setChoice] = useState<ShapeChoice>(first);
  const [refusal, setRefusal] = useState<string | null>(null);
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  useEffect(() => dialog.current?.showModal(), []);
  const columns = useMemo(() => toColumns(choice), [choice]);
  const preview = useMemo(
    () => columns && previewRows(table, application, columns),
    [table, application, columns],
  );
  const unused = columns ? findUnusedColumns(table, matchColumns(table.names, application, columns)) : [];
  const problem = preview?.ok === false ? preview.problem : refusal;
  const onSubmit = useSubmit(() => {
    if (columns === null) return;
    const wrong = check(columns);
    if (wrong === null) dialog.current?.close(TAKEN);
    else setRefusal(wrong);
  });
  const onChange = (next: ShapeChoice): void => {
    setChoice(next);
    setRefusal(null);
  };
  return (
    <dialog
      ref={dialog}
      className="pop match"
      aria-labelledby={id}
      onClose={() => onClose(dialog.current?.returnValue === TAKEN ? choice : null)}
    >
      <form className="stack" onSubmit={onSubmit}>
        <h2 id={id} className="pop-title">
          Import payments from {file}
        </h2>
        <RowsPreview
          names={table.names}
          rows={table.records.slice(0, PREVIEWED_ROWS).map(({ cells }) => cells.map(String))}
        />
        <Fields question={question} choice={choice} onChange={onChange} />
        <div className="match-meaning" role="status">
          {preview === null && <p>Fill in every field to see what these rows will mean.</p>}
          {preview?.ok && <Meaning sentences={preview.value} unused={unused} />}
          {columns?.in !== undefined && (
            <p className="hint">
              {named(`The statement’s owner becomes account 1, and every payee account 2.`)}
            </p>
          )}
        </div>
        <Alert text={problem && `${sentenceCase(problem)}.`} />
        <div className="actions">
          <button type="submit" className="button primary" disabled={!preview?.ok}>
            Run {formatCount(table.records.length, 'row')} in the sandbox
          </button>
          <Button look="quiet" onClick={() => dialog.current?.close()}>
            Cancel
          </Button>
        </div>
      </form>
    </dialog>
  );
}

const LABELS: Readonly<Record<ShapeField, string>> = {
  kind: 'Kind of row',
  account: 'Account',
  to: 'Pays to',
  amount: 'Amount',
  direction: 'In or out',
  in: 'Money in',
  out: 'Money out',
  asset: 'Currency',
};

type Option<Value = string> = readonly [value: Value, text: string];

const OPEN: Option<''> = ['', 'Choose …'];

// The keys of the record are the ids of the shapes.
const SHAPE_OPTIONS = Object.entries(SHAPES).map(([id, { name }]): Option<ShapeId> => [id as ShapeId, name]);

interface FieldsProps {
  readonly question: ColumnQuestion;
  readonly choice: ShapeChoice;
  readonly onChange: (choice: ShapeChoice) => void;
}

function Fields({ question, choice: { shape, fields }, onChange }: FieldsProps): ReactNode {
  const id = useId();
  const { doubts } = question.first;
  return (
    <div className="match-fields">
      <label htmlFor={id}>This file is</label>
      <Select<ShapeId | ''>
        id={id}
        required
        value={shape ?? ''}
        options={[OPEN, ...SHAPE_OPTIONS]}
        onChange={(chosen) => onChange({ shape: chosen || null, fields })}
      />
      {shape !== null &&
        SHAPES[shape].fields.map((field) => (
          <Fragment key={field}>
            <label htmlFor={id + field}>{LABELS[field]}</label>
            <Select
              id={id + field}
              required
              value={fields[field] ?? ''}
              options={listOptions(field, question)}
              onChange={(source) => onChange({ shape, fields: { ...fields, [field]: source } })}
            />
            {doubts[field] && <p className="hint">{sentenceCase(doubts[field])}.</p>}
          </Fragment>
        ))}
    </div>
  );
}

function listOptions(field: ShapeField, { table, application }: ColumnQuestion): readonly Option[] {
  const forAllRows: Partial<Record<ShapeField, readonly Option[]>> = {
    asset: application.assets.map(({ name }) => [name, `count every amount as ${name}`]),
    direction: [
      [PLUS_IS_IN, 'positive amounts are money in'],
      [PLUS_IS_OUT, 'positive amounts are money out'],
    ],
  };
  const names = [...new Set(table.names)].filter((name) => name.trim() !== '');
  return [OPEN, ...(forAllRows[field] ?? []), ...names.map((name): Option => [name, `column “${name}”`])];
}

interface MeaningProps {
  readonly sentences: readonly string[];
  readonly unused: readonly string[];
}

function Meaning({ sentences, unused }: MeaningProps): ReactNode {
  return (
    <>
      <b>What the rows above will mean</b>
      <ol>
        {sentences.map((sentence, row) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows stay where they are
          <li key={row}>{sentenceCase(sentence)}</li>
        ))}
      </ol>
      {unused.length > 0 && <p className="hint">Nothing is read from {joinWithAnd(unused)}.</p>}
    </>
  );
}
