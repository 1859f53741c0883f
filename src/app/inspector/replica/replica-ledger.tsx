/**
 * The replica's executed state: its state root compared with other replicas, its records, and the last
 * receipts.
 */

import type { ReceiptLine, ReplicaInspection } from '../../../session/inspection/inspect-replica.ts';
import { shortDigest } from '../../format/names.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { withKeys } from '../../widgets/keyed.ts';
import { useNamed } from '../../widgets/names.ts';
import type { Differences } from './differences.ts';
import { LedgerBeside } from './ledger-beside.tsx';
import { RecordsTable } from './records-table.tsx';
import { rootSentence } from './roots.ts';

interface ReplicaLedgerProps {
  readonly inspection: ReplicaInspection;
  readonly changes: Differences;
  readonly versus: string;
  /** Another replica at the same moment for a comparison; null for none. */
  readonly beside: ReplicaInspection | null;
}

export function ReplicaLedger({ inspection, changes, versus, beside }: ReplicaLedgerProps) {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  const { root, tables, receipts } = inspection;
  return (
    <section className="insp-section">
      <h3>Ledger</h3>
      <p className={changes.root ? 'is-changed' : ''}>
        <span className="hint">state root </span>
        <code title={root ?? ''}>{shortDigest(root)}</code>
        <span className="hint mono insp-hex"> {root?.slice(4, 32)}…</span>
      </p>
      {frame !== null && <p className="hint">{named(rootSentence(frame, inspection.replica))}</p>}
      {beside === null ? (
        tables.map((table) => (
          <RecordsTable
            key={table.name}
            {...{ table, versus }}
            replica={inspection.replica}
            changes={changes.state}
          />
        ))
      ) : (
        <LedgerBeside mine={inspection} other={beside} />
      )}
      <Receipts receipts={receipts} />
    </section>
  );
}

function Receipts({ receipts }: { readonly receipts: readonly ReceiptLine[] }) {
  const named = useNamed();
  if (receipts.length === 0) return <p className="hint">It has executed no command yet.</p>;
  return (
    <>
      <h4>Receipts, newest first</h4>
      <ol className="divided small-text">
        {withKeys(receipts, ({ slot, text }) => `${slot} ${text}`).map(({ key, item: receipt }) => (
          <li key={key} className="list-row">
            <span className="hint">{named(`slot ${receipt.slot}`)}</span>
            <span className="flex-fill">{named(receipt.text)}</span>
            <span className={receipt.code === 0 ? 'muted' : 'tag'}>
              {receipt.code === 0 ? 'done' : `refused: ${receipt.name}`}
            </span>
          </li>
        ))}
      </ol>
    </>
  );
}
