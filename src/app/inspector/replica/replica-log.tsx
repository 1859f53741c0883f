/** The log as a table: each slot's value above its phases. A cell with evidence opens its certificate. */

import type { LogCell, LogRow, LogTable } from '../../../core/kernel/present.ts';
import { noOpWords } from '../../../session/frames/text/glyphs.ts';
import { valueName } from '../../format/payments.ts';
import { CsvButton } from '../../parts/export/csv-button.tsx';
import { useLetter, ValueLetter } from '../../parts/value-letter.tsx';
import { usePayments } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';
import { logTable } from './csv.ts';
import { type Changes, cellWords } from './differences.ts';

interface ReplicaLogProps {
  readonly table: LogTable;
  readonly changes: Changes;
  /** The words before the other side's value: "was", or the name of another replica. */
  readonly versus: string;
  readonly onCell: (slot: number, column: number) => void;
}

export function ReplicaLog({ table, changes, versus, onCell }: ReplicaLogProps) {
  return (
    <section className="insp-section">
      <h3>Log</h3>
      {table.rows.length === 0 ? (
        <p className="hint">It holds no votes for an open slot.</p>
      ) : (
        <div className="table-scroll">
          <table className="table insp-log">
            <TableHead names={table.columns} />
            {table.rows.map((row) => (
              <Row
                key={row.slot}
                row={row}
                columns={table.columns}
                viewWord={table.viewWord ?? 'view'}
                changes={changes}
                versus={versus}
                onCell={onCell}
              />
            ))}
          </table>
          <CsvButton name="Log" data={() => logTable(table)} />
        </div>
      )}
      <Elsewhere table={table} changes={changes} versus={versus} />
    </section>
  );
}

interface RowProps extends Omit<ReplicaLogProps, 'table'> {
  readonly row: LogRow;
  readonly columns: readonly string[];
  readonly viewWord: string;
}

function Row({ viewWord, ...props }: RowProps) {
  const named = useNamed();
  const { row, columns, changes, versus } = props;
  const moved = changes.get(`${row.slot}/value`);
  const payments = usePayments();
  const value = row.isNoOp ? noOpWords : valueName(row.digest, payments);
  return (
    <tbody>
      <tr>
        <th scope="rowgroup" colSpan={columns.length} className={moved === undefined ? '' : 'is-changed'}>
          <strong>{named(`slot ${row.slot}`)}</strong>
          {named(`, ${viewWord} ${row.view}: `)}
          <ValueLetter slot={row.slot} digest={row.digest} /> {named(value)}
          <Was value={moved} versus={versus} />
        </th>
      </tr>
      <tr>
        {row.cells.map((cell, column) => (
          <Cell key={columns[column]} cell={cell} column={column} {...props} />
        ))}
      </tr>
    </tbody>
  );
}

interface CellProps extends Omit<RowProps, 'viewWord'> {
  readonly cell: LogCell;
  readonly column: number;
}

function Cell({ cell, column, row: { slot, digest }, columns, changes, versus, onCell }: CellProps) {
  const named = useNamed();
  const letter = useLetter(slot, digest);
  const change = changes.get(`${slot}/${column}`);
  const name = `${columns[column]}, slot ${slot}${letter === null ? '' : `, value ${letter}`}`;
  const words = cellWords(cell, columns[column], usePayments());
  const level = cell.reached ? 'insp-level is-full' : 'insp-level';
  const inside = (
    <>
      {cell.reached && letter !== null ? (
        <ValueLetter slot={slot} digest={digest} />
      ) : (
        <span className={level} aria-hidden="true" />
      )}
      <span>{named(words)}</span>
    </>
  );
  return (
    <td className={`${cell.reached ? 'is-reached' : ''}${change === undefined ? '' : ' is-changed'}`}>
      {cell.certificate.length === 0 ? (
        <span className="insp-cell flex-inline">{inside}</span>
      ) : (
        <button
          type="button"
          className="insp-cell link is-short"
          aria-label={named(`${name}: ${words}. Open the evidence`)}
          onClick={() => onCell(slot, column)}
        >
          {inside}
        </button>
      )}
      <Was value={change} versus={versus} />
    </td>
  );
}

/** The other side's value, below the current one. */
export function Was({
  value,
  versus,
}: {
  readonly value: string | null | undefined;
  readonly versus: string;
}) {
  const named = useNamed();
  if (value === undefined) return null;
  return (
    <span className="insp-was hint">
      {named(versus === 'was' ? 'was' : `${versus}:`)} {named(value ?? 'nothing')}
    </span>
  );
}

/** Slots that only the other side has. They have no row in the table. */
function Elsewhere({ table, changes, versus }: Pick<ReplicaLogProps, 'table' | 'changes' | 'versus'>) {
  const named = useNamed();
  const here = new Set(table.rows.map((row) => row.slot));
  const slots = [...changes.keys()]
    .filter((key) => key.endsWith('/value'))
    .map((key) => Number.parseInt(key, 10));
  const gone = slots.filter((slot) => !here.has(slot));
  if (gone.length === 0) return null;
  return (
    <p className="hint">
      {versus === 'was' ? 'Removed by this event' : named(`Only in the log of ${versus}`)}:{' '}
      {named(`slot ${gone.join(', ')}`)}.
    </p>
  );
}
