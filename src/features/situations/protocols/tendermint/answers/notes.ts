/** The note beside each row: for which values the replica would prevote, and who leads next. */

import type { ReplicaId, View } from '../../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { type RowNote, UNKNOWN } from '../../../model/situation.ts';
import type { Search } from '../search/histories.ts';
import { findPolkaRounds, lockAllows } from '../search/paths.ts';
import { formatRound, hasDecided, knownPolka, leaderOf, type Polka, type Row } from '../table.ts';
import { formatValue } from '../wording.ts';

export function describeRow(search: Search, nextRound: View, replica: ReplicaId): RowNote {
  const { table } = search;
  if (table.down.includes(replica)) return { text: 'is down' };
  const row = table.rows.find((each) => each.replica === replica);
  if (row !== undefined && hasDecided(row)) return { text: 'has decided', detail: 'and no longer votes' };
  const note = row === undefined ? { text: 'prevotes freely' } : describeLock(search, row);
  if (replica !== leaderOf(table, nextRound)) return note;
  const detail = [note.text, note.detail].filter(Boolean).join(' ');
  return { text: `leads ${formatRound(table, nextRound)}`, detail, canLead: true };
}

function describeLock(search: Search, { lock }: Row): RowNote {
  if (lock === null || isPlanted(search.table, 'no-lock')) return { text: 'prevotes any value' };
  if (lock.value === UNKNOWN) return { text: 'may be locked' };
  const text = `prevotes ${lock.value}`;
  const known = knownPolka(lock);
  const opensForAny = isPlanted(search.table, 'polka-unchecked') && search.table.liars.length > 0;
  if (known === null || opensForAny) return { text, detail: 'or others by line 29' };
  if (isPlanted(search.table, 'lock-forgotten')) return { text, detail: 'until it restarts' };
  const openers = listOpeners(search, known).map((value) => formatValue(search.table, value));
  if (openers.length === 0 && search.isComplete) return { text: `prevotes only ${lock.value}` };
  if (openers.length === 0) return { text };
  return { text, detail: `or ${openers.join(' or ')} by line 29` };
}

/** The other values that may have had a polka that opens this lock. */
function listOpeners({ table, histories }: Search, lock: Polka): readonly string[] {
  const opens = (value: string): boolean =>
    histories.some(({ polkas }) =>
      findPolkaRounds(polkas, value).some((validRound) => lockAllows(table, lock, { value, validRound })),
    );
  return [...table.values, table.newValue].filter((value) => value !== lock.value && opens(value));
}
