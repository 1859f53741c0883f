/** The values of a plot, for readers who cannot see it or want the numbers. */
import type { ReactNode } from 'react';
import { TableHead } from '../../../app/widgets/table-head.tsx';
import { inPercent } from '../text/mining.ts';

interface PlotTableProps {
  readonly title: string;
  readonly xName: string;
  readonly columns: readonly string[];
  /** A share is undefined while its races are still running. */
  readonly rows: readonly { readonly x: string; readonly shares: readonly (number | undefined)[] }[];
}

export function PlotTable({ title, xName, columns, rows }: PlotTableProps): ReactNode {
  return (
    <table className="table mining-table" aria-label={title}>
      <TableHead names={[xName]} numbers={columns} />
      <tbody>
        {rows.map(({ x, shares }) => (
          <tr key={x}>
            <th scope="row">{x}</th>
            {shares.map((share, column) => (
              <td key={columns[column]} className="is-number">
                {share === undefined ? '…' : inPercent(share)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
