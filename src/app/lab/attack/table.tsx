/** The table of an attack. Each entry leads to its moment, and columns that do not fit continue below. */
import { Lock } from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { explanationWords } from '../../../explore/explain/text/explanation.ts';
import {
  type AttackTable,
  joinGroups,
  listCell,
  type TableEntry,
  tableWords,
} from '../../../explore/explain/text/table.ts';
import type { ValueColour } from '../../theme/tokens.ts';
import { withKeys } from '../../widgets/keyed.ts';
import { useNamed } from '../../widgets/names.ts';
import { useSize } from '../../widgets/use-size.ts';
import '../../parts/value-chip.css';
import './table.css';

/** In CSS px. */
const NAME_WIDTH = 60;
const COLUMN_WIDTH = 125;

interface Props<Entry extends TableEntry> {
  readonly table: AttackTable<Entry>;
  /** Replaces the words on the fatal step. */
  readonly mark?: string | undefined;
  colourOf(value: string): ValueColour;
  isCurrent(entry: Entry): boolean;
  onChoose(entry: Entry): void;
}

export function AttackTableView<Entry extends TableEntry>(props: Props<Entry>): ReactNode {
  const named = useNamed();
  const { columns, notes } = props.table;
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? Number.POSITIVE_INFINITY;
  const fitting = Math.max(1, Math.floor((width - NAME_WIDTH) / COLUMN_WIDTH));
  const partCount = Math.max(1, Math.ceil(columns.length / fitting));
  const perPart = Math.ceil(columns.length / partCount);
  const indexes = [...columns.keys()];
  const parts = indexes.filter((first) => first % perPart === 0);
  return (
    <div className="attack-table" ref={box}>
      {parts.map((first) => (
        <TablePart key={first} {...props} columns={indexes.slice(first, first + perPart)} />
      ))}
      {notes.map((note) => (
        <p key={note}>{named(note)}</p>
      ))}
    </div>
  );
}

function TablePart<Entry extends TableEntry>(props: Props<Entry> & { readonly columns: readonly number[] }) {
  const named = useNamed();
  const { table, columns, colourOf } = props;
  return (
    <table aria-label={tableWords.name}>
      <thead>
        <tr>
          <td style={{ width: NAME_WIDTH }} />
          {columns.map((column) => (
            <th key={column} scope="col">
              {named(table.columns[column])}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...table.replicas.entries()].map(([replica, { role, input }]) => (
          <tr key={replica}>
            <th scope="row">
              <span translate="no">{named(`R${replica}`)}</span>{' '}
              {role === 'liar' && <span className="muted">liar</span>}
              {input !== null && (
                <span className="muted">
                  input <Chip name={input} colour={colourOf(input)} />
                </span>
              )}
            </th>
            {columns.map((column) => (
              <Cell key={column} {...props} entries={listCell(table, replica, column)} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Cell<Entry extends TableEntry>(props: Props<Entry> & { readonly entries: readonly Entry[] }) {
  const named = useNamed();
  const { table, entries, colourOf, isCurrent, onChoose } = props;
  const mark = props.mark ?? (table.isCauseUnknown ? explanationWords.failure : explanationWords.fatal);
  const [value, ...rivals] = new Set(entries.flatMap((entry) => entry.value ?? []));
  return (
    <td data-colour={value !== undefined && rivals.length === 0 ? colourOf(value) : undefined}>
      {withKeys(entries, ({ label }) => label).map(({ key, item: entry }) => (
        <button
          key={key}
          type="button"
          className="bare"
          data-event={entry.event}
          data-kind={entry.kind}
          data-fatal={entry.isFatal}
          aria-current={isCurrent(entry) && 'step'}
          onClick={() => onChoose(entry)}
        >
          {entry.kind === 'lock' && <Lock size="1em" />}{' '}
          {named(entry.sentence) ?? (
            <>
              {named(entry.label)}{' '}
              {entry.value !== null && <Chip name={entry.value} colour={colourOf(entry.value)} />}{' '}
              {named(joinGroups(entry.detail))}
            </>
          )}{' '}
          {entry.isFatal && <strong>{mark}</strong>}
        </button>
      ))}
    </td>
  );
}

function Chip({ name, colour }: { readonly name: string; readonly colour: ValueColour }): ReactNode {
  return (
    <span className="value-chip" data-colour={colour} translate="no">
      {name}
    </span>
  );
}
