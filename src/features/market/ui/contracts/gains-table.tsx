/** The drawing of profit and loss as a table: one row for each price at which the line bends or jumps. */

import { format } from 'd3';
import type { ReactNode } from 'react';
import { TableHead } from '../../../../app/widgets/table-head.tsx';
import { type ContractAnalysis, dollars } from './analysis.ts';

/** The two sides of a jump differ only in the last decimal of their price. */
const formatPrice = format(',.6~f');
const formatGain = format(',.2f');

export function GainsTable({ analysis }: { readonly analysis: ContractAnalysis }): ReactNode {
  return (
    <table className="table">
      <caption>
        Your gain if all that is owed is paid. It changes evenly from one row to the next, and the writer
        loses what you gain.
      </caption>
      <TableHead names={['Final price of one bitcoin, USD']} numbers={['Your gain, USD']} />
      <tbody>
        {analysis.line.map(({ price, value }) => (
          <tr key={price}>
            <th scope="row">{formatPrice(dollars(price))}</th>
            <td className="is-number">{formatGain(dollars(value))}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
