/** All records of one kind in a replica's state, such as its accounts. */

import { useState } from 'react';
import type { AccountProof, StateTable } from '../../../core/kernel/application.ts';
import { endpointName, endpointNames, formatCount, sentenceCase, shortDigest } from '../../format/names.ts';
import { CsvButton } from '../../parts/export/csv-button.tsx';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useCursor, useUi } from '../../store/hooks/use-store.ts';
import { LinkButton } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';
import { recordsTable } from './csv.ts';
import type { Changes } from './differences.ts';
import { Was } from './replica-log.tsx';

interface RecordsTableProps {
  readonly replica: number;
  readonly table: StateTable;
  readonly changes: Changes;
  readonly versus: string;
}

const LEAF_WORDS: Readonly<Record<AccountProof['ends'], string>> = {
  record: 'hash of its record, where its path ends',
  other: 'hash of another record, where its path ends',
  nothing: 'hash of nothing, where its path ends',
};

export function RecordsTable({ replica, table, changes, versus }: RecordsTableProps) {
  const named = useNamed();
  const { name, columns, records } = table;
  const [proved, setProved] = useState<string | null>(null);
  if (records.length === 0) return null;
  const title = `${sentenceCase(name)} table`;
  return (
    <div className="table-scroll">
      <table className="table">
        <caption className="visually-hidden">{title}</caption>
        <TableHead names={[name]} numbers={columns} />
        <tbody>
          {records.map(({ id, values }) => (
            <tr key={id}>
              <th scope="row">
                {name === 'account' ? (
                  <LinkButton
                    look="is-short"
                    aria-label={named(`${id}: its proof`)}
                    title="Prove it from the state root"
                    aria-expanded={proved === id}
                    onClick={() => setProved(proved === id ? null : id)}
                  >
                    {named(id)}
                  </LinkButton>
                ) : (
                  named(id)
                )}
              </th>
              {columns.map((column, at) => {
                const change = changes.get(`${name}/${id}/${column}`);
                return (
                  <td key={column} className={change === undefined ? 'is-number' : 'is-number is-changed'}>
                    {named(values[at])}
                    <Was value={change} versus={versus} />
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <CsvButton name={`${title} of ${endpointName(replica)}`} data={() => recordsTable(table)} />
      {proved !== null && (
        <AccountProofCard replica={replica} account={Number(proved)} onClose={() => setProved(null)} />
      )}
    </div>
  );
}

interface AccountProofProps {
  readonly replica: number;
  readonly account: number;
  readonly onClose: () => void;
}

/**
 * The Merkle proof of one account: the hashes beside its path, and the hash that each step produces, up to
 * the state root. With the root alone, anyone can check the account's balance.
 */
function AccountProofCard({ replica, account, onClose }: AccountProofProps) {
  const named = useNamed();
  const cursor = useCursor();
  const run = useRunKey();
  const frame = useUi((state) => state.frame);
  const asked = useAsk(`${replica} ${account}@${cursor}|${run}`, (engine) =>
    engine.replica(cursor, replica, { account }),
  );
  const proof = asked.value?.proof;
  if (proof?.account !== account) return null;
  const others = frame?.replicas.filter(({ id, root }) => id !== replica && root === proof.root) ?? [];
  const hashes = formatCount(proof.steps.length, 'hash', 'hashes');
  return (
    <section className="inset" aria-label={named(`Proof for account ${account}`)}>
      <p>
        {named(`Account ${account} ${endWords(proof)}`)} Its hash and {hashes} beside the path give the state
        root of {named(endpointName(replica))}, <code>{shortDigest(proof.root)}</code>
        {named(
          others.length === 0
            ? '. No other replica has that root now.'
            : `, and of ${endpointNames(others.map(({ id }) => id))}.`,
        )}
      </p>
      <ol>
        <li className="list-row">
          <code>{shortDigest(proof.leaf)}</code>
          <span className="hint">{LEAF_WORDS[proof.ends]}</span>
        </li>
        {proof.steps.map(({ side, sibling, hash }) => (
          <li key={hash} className="list-row">
            <code title={hash}>{shortDigest(hash)}</code>
            <span className="hint">
              with <code title={sibling}>{shortDigest(sibling)}</code> on the {side}
            </span>
          </li>
        ))}
      </ol>
      <LinkButton onClick={onClose}>Close the proof</LinkButton>
    </section>
  );
}

function endWords({ ends }: AccountProof): string {
  return ends === 'record' ? 'is in the state.' : 'is not in the state, as its path ends at another record.';
}
