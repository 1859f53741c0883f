/** The table of all protocols. On its page, those that fit come first, and each cell is a link to a run. */
import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { CLASSICS } from '../../../../app/routes/protocols.ts';
import { TableHead } from '../../../../app/widgets/table-head.tsx';
import type { ProtocolTableRow, TrialName } from '../../model/rows.ts';
import { usualScript } from '../../model/script.ts';
import { competingRows, findBestRows, findMisfit } from '../../model/situation.ts';
import { assumptionText, type ChooseColumn, chooseWords } from '../../text/choose.ts';
import { compareWords, valueText } from '../../text/compare.ts';
import { type Table, useTable } from '../use-results.ts';
import { type Chosen, formatHash } from './route.ts';
import './choose.css';

interface TableProps {
  readonly table: Table;
  /** Absent in a lesson. */
  readonly chosen?: Chosen;
}

const opens: Readonly<Record<ChooseColumn, TrialName>> = {
  safety: 'network',
  liveness: 'bound',
  latency: 'calm',
  messages: 'calm',
  final: 'finality',
};

/** For a lesson. */
export function TableFigure() {
  return <ProtocolTable table={useTable(usualScript.replicas)} />;
}

export function ProtocolTable(props: TableProps) {
  const { isBusy } = props.table;
  const rank = (row: ProtocolTableRow): number => (props.chosen && findMisfit(row, props.chosen) ? 1 : 0);
  const rows = props.table.rows.toSorted((a, b) => rank(a) - rank(b));
  const [logs, classics] = [true, false].map((isLog) =>
    rows.filter((row) => row.isLog === isLog).map((row) => <RowView key={row.id} row={row} {...props} />),
  );
  return (
    <table className="choose-table flex-fill" aria-busy={isBusy} data-figure="All protocols">
      <TableHead
        names={[
          rows[0] ? `${rows[0].replicas} replicas` : compareWords.protocol,
          ...Object.values(chooseWords.heads),
        ]}
      />
      <tbody>{logs}</tbody>
      <tbody>
        {classics?.[0] && (
          <tr className="choose-classics">
            <th scope="rowgroup" colSpan={6}>
              {CLASSICS}
            </th>
          </tr>
        )}
        {classics}
      </tbody>
    </table>
  );
}

function RowView({ row, table, chosen }: TableProps & { readonly row: ProtocolTableRow }) {
  const misfit = chosen && findMisfit(row, chosen);
  const fitting = chosen && !table.isBusy ? competingRows(table.rows, chosen) : [];
  const cell = (column: ChooseColumn, text: string, content: ReactNode = text) => {
    const shows = opens[column];
    if (chosen === undefined || row.trials[shows] === undefined) return <div>{content}</div>;
    const label = `${row.title}, ${chooseWords.heads[column]}: ${text}. Open the run`;
    return (
      <a href={formatHash({ ...chosen, run: row.id, shows })} aria-label={label}>
        {content}
      </a>
    );
  };
  const measure = (name: 'latency' | 'messages') => {
    const [own = null, ...all] = [row, ...table.rows].map(({ id }) => table.calm[id]?.measures[name].value);
    const share = { '--share': (own ?? 0) / Math.max(1, ...all.map((amount) => amount ?? 0)) };
    const text = valueText(name, own);
    const isBest = findBestRows(fitting, table.calm, name).includes(row);
    return (
      <td className={isBest ? 'is-measure is-best' : 'is-measure'} style={share}>
        {cell(name, isBest ? `${text}, the best result` : text, <span>{text}</span>)}
      </td>
    );
  };
  return (
    <tr className={misfit === null ? 'is-fit' : misfit && misfit !== 'log' ? 'is-out' : undefined}>
      <th scope="row">
        {chosen ? <a href={`#/${row.id}`}>{row.title}</a> : row.title}
        {misfit === null && <Check size="1em" strokeWidth={3} role="img" aria-label={chooseWords.fits} />}
      </th>
      <td>{cell('safety', assumptionText(row, 'safety'))}</td>
      <td>{cell('liveness', assumptionText(row, 'liveness'))}</td>
      {measure('latency')}
      {measure('messages')}
      <td>{cell('final', row.final)}</td>
    </tr>
  );
}
