/** The payments and other requests as a table, with the state of each at every replica. */

import type { ReactNode } from 'react';
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { RequestList } from '../../session/frames/requests.ts';
import { describeAtReplicas, describeState, nameRequest } from '../format/requests.ts';
import { useNamed } from '../widgets/names.ts';
import { TableHead } from '../widgets/table-head.tsx';

interface RequestTableProps {
  readonly requests: RequestList;
  readonly now: TimeUs;
}

export function RequestTable({ requests: { rows, more }, now }: RequestTableProps): ReactNode {
  const named = useNamed();
  if (rows.length === 0) return null;
  const others = more.waiting + more.answered;
  const inOrder = rows.toSorted((a, b) => (a.sentAt ?? 0) - (b.sentAt ?? 0));
  return (
    <table aria-label="Payments">
      <caption>{others === 0 ? 'Payments' : `Payments, ${rows.length} of ${rows.length + others}`}</caption>
      <TableHead names={['request', 'letter', 'state', 'at the replicas']} />
      <tbody>
        {inOrder.map((row) => (
          <tr key={`${row.client} ${row.timestamp}`}>
            <th scope="row">{named(nameRequest(row))}</th>
            <td>{row.letter ?? 'none'}</td>
            <td>{named(describeState(row.state, row, now))}</td>
            <td>{named(describeAtReplicas(row, now))}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
