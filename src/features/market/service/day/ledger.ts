/** Reads the ledger of one replica during the lab's day. */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import { invariant } from '../../../../core/kernel/assert.ts';
import { wholeDollar } from '../../../../core/kernel/assets.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { readReserve } from '../../../../core/ledger/state/account.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { usd } from '../../model/clearing/book.ts';
import { wholeBookOf } from '../../model/clearing/estate.ts';
import { booksOf, parties, premium, quantity, seller } from '../../model/day.ts';
import type { Books } from '../../model/outcome.ts';
import type { MarketPicture } from '../../model/picture.ts';
import { type MarketState, marketState, pricerOf } from '../state.ts';
import { wholeMarket } from '../whole-market.ts';

export interface Ledger {
  readonly state: MarketState;
  readonly market: MarketPicture;
  /** The operations of each executed slot. */
  readonly log: readonly (readonly string[])[];
  readonly books: Books;
}

export function readSnapshot(run: PageRun, replica: ReplicaId, cursor: number): Snapshot {
  const saved = run.recording.stateAt(replica, cursor);
  invariant(saved, 'expected a day on which no replica crashes');
  return saved.application;
}

/** @param keepers replicas that have the same state */
export function readLedger(run: PageRun, keepers: readonly ReplicaId[], cursor: number): Ledger {
  const [replica] = keepers;
  invariant(replica !== undefined, 'expected a replica that keeps these books');
  const market = wholeMarket(run, cursor, replica, seller);
  invariant(market, 'expected a day on which no replica crashes');
  const state = marketState(readSnapshot(run, replica, cursor), market.slot, pricerOf(run.assembly, replica));
  const log = run.recording.log.work.executions
    .slice()
    .filter((done) => done.replica === replica && done.cursor <= cursor)
    .map(({ commands }) => commands.map((sent) => sent.operation));

  const hasTrade = booksOf(market).some(({ worth, isDefaulted }) => worth < 0n || isDefaulted);
  const earned = hasTrade ? BigInt(quantity * premium) * wholeDollar : 0n;
  const { cash } = market.defaults[0] ?? wholeBookOf(state.view, seller);
  // Only the seller ever withdraws.
  const withdrawn = sumDeposits(run, parties) - readReserve(state.view, usd);
  const books = { root: market.root, keepers, held: cash, withdrawn, premium: earned };
  return { state, market, log, books };
}

export function sumDeposits({ session }: PageRun, owners: readonly number[]): bigint {
  return session.rows
    .filter((row) => row.kind === 'deposit' && owners.includes(Number(row['account'])))
    .reduce((sum, row) => sum + BigInt(Number(row['amount'])) * wholeDollar, 0n);
}
