/**
 * Options that expire together: who pays, who is paid, and what is in the pot between them. The ledger
 * deletes options when they are counted, so the receipts tell what they were worth.
 */
import { codeText } from '../../../core/ledger/fields.ts';
import { bookOf } from '../model/clearing/book.ts';
import { claimOf } from '../model/clearing/dues.ts';
import { type Expiry, expiries, readRound } from '../model/clearing/oracle.ts';
import { allSeries, payoffOf } from '../model/clearing/series.ts';
import type { Settled } from '../model/clearing/settlement.ts';
import type { Bill, SettledPart, Settlement } from '../model/picture.ts';
import { limits } from './limits.ts';
import type { RecordedEvent } from './receipts.ts';
import { type MarketState, ofKind, unitsOf } from './state.ts';

/** @param billOf says who paid for the clearing house in one of its settlements */
export function settlementsOf(
  state: MarketState,
  settled: readonly RecordedEvent<Settled>[],
  billOf: (settlement: RecordedEvent<Settled>) => Bill | null,
): readonly Settlement[] {
  const expiryOf = new Map(
    ofKind(state, '03', 4).map(({ id, value }) => [codeText(id), Number(allSeries.decode(value).expiry)]),
  );
  const timeOf = ({ row }: RecordedEvent<Settled>) => expiryOf.get(String(row?.['series']));
  const all = ofKind(state, '040002', 8).map(({ id, value }) => ({ time: id, ...expiries.decode(value) }));
  const isOver = ({ price, left, owed }: Expiry) => price !== 0n && left + owed === 0n;
  const lastOver = all.filter(isOver).slice(-limits.settlements);
  // A settlement in which somebody lost money stays on the page.
  const withLoss = new Set(settled.filter(({ event }) => event.cut > 0n || event.bill !== null).map(timeOf));
  return all
    .filter((expiry) => !isOver(expiry) || lastOver.includes(expiry) || withLoss.has(expiry.time))
    .map(({ time, price, pool }) => {
      const own = settled.filter((settlement) => timeOf(settlement) === time);
      const bills = own.flatMap((settlement) => billOf(settlement) ?? []);
      return {
        time,
        price: price === 0n ? null : unitsOf(price),
        pot: pool,
        parts: partsOf(state, own, BigInt(time), price === 0n ? readRound(state.view).spot : price),
        ...(bills.length > 0 && { bills }),
      };
    })
    .reverse();
}

function partsOf(
  state: MarketState,
  settled: readonly RecordedEvent<Settled>[],
  time: bigint,
  price: bigint,
): readonly SettledPart[] {
  const parts = new Map<number, SettledPart>();
  const add = (account: number, result: bigint, now: SettledPart['state'], more = 0n) => {
    const before = parts.get(account);
    const cut = (before?.cut ?? 0n) + more;
    parts.set(account, {
      account,
      result: (before?.result ?? 0n) + result,
      state: now,
      ...(cut > 0n && { cut }),
    });
  };
  for (const { event } of settled) add(event.account, event.result, 'done', event.cut);
  // The buyer of an estate can have a claim without a settlement.
  for (const { id } of ofKind(state, '0c', 4)) if (claimOf(state.view, id, time) > 0n) add(id, 0n, 'owed');
  for (const { id } of ofKind(state, '02', 4)) {
    const worth = worthOf(state, id, time, price);
    if (worth !== null) add(id, worth, 'open');
  }
  return [...parts.values()].sort((a, b) => a.account - b.account);
}

/** What the options of an account that expire at this time would bring; null if it has none. */
function worthOf({ view }: MarketState, account: number, time: bigint, price: bigint): bigint | null {
  let worth: bigint | null = null;
  for (const [code, quantity] of bookOf(view, account).positions) {
    const series = allSeries.read(view, code);
    if (series?.expiry === time) worth = (worth ?? 0n) + quantity * payoffOf(series, price);
  }
  return worth;
}
