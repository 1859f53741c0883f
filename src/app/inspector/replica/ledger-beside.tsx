/**
 * The ledgers of two replicas side by side, with differences marked and the first one named. A replica that
 * is behind has not diverged, so roots are compared only at the same slot.
 */

import type { ReplicaInspection } from '../../../session/inspection/inspect-replica.ts';
import { endpointName } from '../../format/names.ts';
import { CsvButton } from '../../parts/export/csv-button.tsx';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useCursor } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';
import { ledgersTable } from './csv.ts';
import { type LedgerRow, ledgerRows, ledgerSentence } from './ledger-rows.ts';

interface LedgerBesideProps {
  readonly mine: ReplicaInspection;
  readonly other: ReplicaInspection;
}

export function LedgerBeside({ mine, other }: LedgerBesideProps) {
  const named = useNamed();
  const cursor = useCursor();
  const run = useRunKey();
  const pair = [mine.replica, other.replica] as const;
  const asked = useAsk(`${pair.join()}@${cursor}|${run}`, (engine) => engine.compareLedgers(cursor, ...pair));
  if (asked.problem !== null) return <p className="hint">{named(asked.problem)}</p>;
  if (asked.value === null) return <p className="hint">Comparing …</p>;
  const comparison = asked.value;
  const names = [endpointName(mine.replica), endpointName(other.replica)] as const;
  return (
    <>
      <p>{named(ledgerSentence(comparison, names))}</p>
      {mine.tables.map((table, kind) => (
        <Records
          key={table.name}
          name={table.name}
          names={names}
          rows={ledgerRows(table, other.tables[kind]?.records ?? [], comparison)}
        />
      ))}
    </>
  );
}

interface RecordsProps {
  readonly name: string;
  readonly names: readonly [string, string];
  readonly rows: readonly LedgerRow[];
}

function Records({ name, names, rows }: RecordsProps) {
  const named = useNamed();
  if (rows.length === 0) return null;
  const title = `Ledgers of ${names.join(' and ')}: ${name}`;
  return (
    <>
      <div className="table-scroll">
        <table className="table insp-ledgers">
          <caption className="visually-hidden">{named(title)}</caption>
          <TableHead names={[name, 'field']} numbers={names.map(named)} />
          <tbody>
            {rows.map((row) => (
              <Row key={`${row.id} ${row.field}`} row={row} />
            ))}
          </tbody>
        </table>
      </div>
      <CsvButton name={title} data={() => ledgersTable(name, rows, names)} />
    </>
  );
}

function Row({ row }: { readonly row: LedgerRow }) {
  const named = useNamed();
  const { id, field, values, differs, first, opens } = row;
  return (
    <tr className={first ? 'is-first-difference' : differs ? 'is-difference' : ''}>
      <th scope="row">{opens ? named(id) : <span className="visually-hidden">{named(id)}</span>}</th>
      <td>
        {field}
        {first && <span className="insp-was hint">first difference</span>}
      </td>
      <td className="is-number">{named(values[0])}</td>
      <td className="is-number">
        {differs && (
          <span>
            <span aria-hidden="true">≠ </span>
            <span className="visually-hidden">differs: </span>
          </span>
        )}
        {named(values[1])}
      </td>
    </tr>
  );
}
