/** Reads records of a market for the page. Prices have 18 decimals in the ledger and 6 here, like money. */

import type { Assembly } from '../../../assembly/assemble.ts';
import { bugsAt } from '../../../assembly/ledger.ts';
import type { Snapshot } from '../../../core/kernel/application.ts';
import type { ReplicaId, Slot } from '../../../core/kernel/ids.ts';
import { snapshotToTrie } from '../../../core/ledger/application.ts';
import { codeText } from '../../../core/ledger/fields.ts';
import { ticksAfter } from '../../../core/ledger/state/clock.ts';
import type { StateReader } from '../../../core/ledger/state/records.ts';
import { entries, type Leaf } from '../../../core/ledger/trie/trie.ts';
import { flawedPricer } from '../model/bugs/flaws.ts';
import type { Positions } from '../model/clearing/book.ts';
import type { MarketContext } from '../model/clearing/define.ts';
import { allSeries, type Listed } from '../model/clearing/series.ts';
import type { Pricer } from '../model/margin/pricer.ts';
import type { OptionPosition, OptionTerms } from '../model/picture.ts';

/** The state of one replica with what the rules of its ledger need. */
export interface MarketState extends MarketContext {
  readonly view: StateReader;
  /** All entries of the state. */
  readonly leaves: readonly Leaf[];
}

/** @param slot the last one that was executed */
export function marketState(state: Snapshot, slot: Slot, pricer: MarketContext['pricer']): MarketState {
  const leaves = entries(snapshotToTrie(state));
  const values = new Map(leaves.map(({ key, value }) => [key, value]));
  // The ledger's own view finds a record by hashing its key. That is slow for all accounts at once.
  const view: StateReader = { get: (key) => values.get(key) ?? null };
  return { tick: ticksAfter(view, slot), pricer, view, leaves };
}

/** The entries of one kind: what follows the kind in the key, as a number, and the value. */
export function ofKind(
  { leaves }: Pick<MarketState, 'leaves'>,
  kind: string,
  bytes: number,
): readonly { readonly id: number; readonly value: string }[] {
  return leaves
    .filter(({ key }) => key.startsWith(kind) && key.length === kind.length + 2 * bytes)
    .map(({ key, value }) => ({ id: parseInt(key.slice(kind.length), 16), value }))
    .sort((a, b) => a.id - b.id);
}

export function listPositions(
  { view }: Pick<MarketState, 'view'>,
  positions: Positions,
): readonly OptionPosition[] {
  return positions.flatMap(([series, quantity]) => {
    const listed = allSeries.read(view, series);
    return listed === null ? [] : [{ option: optionTerms(series, listed), quantity }];
  });
}

export function optionTerms(series: number, { type, strike, expiry }: Listed): OptionTerms {
  const kind = type === 0 ? 'call' : 'put';
  return { code: codeText(series), kind, strike: unitsOf(strike), expiry: Number(expiry) };
}

export function unitsOf(price: bigint): bigint {
  return price / 10n ** 12n;
}

/** They remember prices until the next round. */
const pricers = new WeakMap<object, Map<ReplicaId, Pricer>>();

/** What contracts are worth in the eyes of each replica: one with a planted mistake has its own opinion. */
export function pricerOf(assembly: Pick<Assembly, 'plan'>, replica: ReplicaId): Pricer {
  const own = pricers.get(assembly) ?? new Map<ReplicaId, Pricer>();
  const pricer = own.get(replica) ?? flawedPricer(bugsAt(assembly.plan, replica), replica);
  pricers.set(assembly, own.set(replica, pricer));
  return pricer;
}
