/**
 * What an account is worth in a state, by the reference implementation of prices and margins. It finds claims
 * through the settlements that are open, and does not trust the ledger's own list of them.
 */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import { createFold } from '../../../../core/ledger/audit/fold.ts';
import { type MarketRecord, type RawRound, recordKinds } from './raw-records.ts';
import { inKey, recordAt } from './records.ts';
import { type ReferencePosition, referenceMargins } from './reference-margin.ts';

/** An account together with its estate, in the smallest unit of USD. */
export interface ReferenceEquity {
  /** Below zero if it has a debt. */
  readonly cash: bigint;
  /** Cash, claims and the price of the positions. */
  readonly equity: bigint;
  readonly maintenance: bigint;
  readonly initial: bigint;
  readonly hasPositions: boolean;
  readonly isLiquidated: boolean;
}

export type EquityOf = (state: Snapshot, account: number) => ReferenceEquity;

/** The account of the clearing house. */
export const house = 0;

/** Several checks ask about the same account, so the last state's answers are cached. */
export function createEquityOf(): EquityOf {
  const compute = createValuation();
  let last: { readonly state: Snapshot; readonly found: Map<number, ReferenceEquity> } | null = null;
  return (state, account) => {
    if (last?.state !== state) last = { state, found: new Map() };
    const found = last.found.get(account) ?? compute(state, account);
    last.found.set(account, found);
    return found;
  };
}

/** Prices stay the same until the next round, so the margins of one round are kept. */
function createValuation(): EquityOf {
  let known: { readonly round: string; readonly marginOf: ReturnType<typeof referenceMargins> } | null = null;
  const unpaidTimes = createFold<readonly bigint[]>(recordKinds, none, unpaidTime, (a, b) => [...a, ...b]);
  return (state, account) => {
    const id = inKey(account, 4);
    const own = recordAt(state, `01${id}`);
    const isLiquidated = own?.account?.status === liquidated;
    const book = recordAt(state, `${isLiquidated ? '08' : '02'}${id}`);
    const { debt = 0n, unpaid = 0n } = recordAt(state, `0c${id}`) ?? {};
    const cash = usdOf(own) + usdOf(book) - debt;
    const assets = unpaidTimes(state).reduce(
      (sum, time) => sum + (recordAt(state, `040002${inKey(time, 8)}${id}`)?.claim?.amount ?? 0n),
      cash + unpaid,
    );
    const positions = book?.positions ?? [];
    const round = positions.length === 0 ? null : roundOf(state);
    if (round === null)
      return { cash, equity: assets, maintenance: 0n, initial: 0n, hasPositions: false, isLiquidated };
    const name = [round.spot, round.volatility, round.rate].join();
    if (known?.round !== name) known = { round: name, marginOf: referenceMargins(round) };
    const { settled, live } = splitByExpiry(state, positions, round.time);
    const { worth, maintenance, initial } = known.marginOf(live);
    return { cash, equity: assets + settled + worth, maintenance, initial, hasPositions: true, isLiquidated };
  };
}

const [usd, liquidated] = [1, 3];
const none: readonly bigint[] = [];

function unpaidTime({ expiry }: MarketRecord): readonly bigint[] {
  return expiry !== undefined && expiry.owed > 0n ? [expiry.time] : none;
}

/** Options that expired are worth a fixed amount and need no margin. */
function splitByExpiry(state: Snapshot, positions: NonNullable<MarketRecord['positions']>, time: bigint) {
  let settled = 0n;
  const live: ReferencePosition[] = [];
  for (const { series: code, quantity } of positions) {
    const series = recordAt(state, `03${inKey(code, 4)}`)?.series;
    if (series === undefined) continue;
    const { kind, style, strike, expiry } = series;
    const price = recordAt(state, `040002${inKey(expiry, 8)}`)?.expiry?.price ?? 0n;
    if (price === 0n) live.push({ kind, style, strike, left: expiry - time, quantity });
    else {
      const gain = kind === 'call' ? price - strike : strike - price;
      // From 18 decimals to 6.
      if (gain > 0n) settled += quantity * (gain / 10n ** 12n);
    }
  }
  return { settled, live };
}

function usdOf(record: MarketRecord | null): bigint {
  return record?.amounts.find(({ asset }) => asset === usd)?.amount ?? 0n;
}

/** Null before the first price. */
export function roundOf(state: Snapshot): RawRound | null {
  const round = recordAt(state, '040002')?.round;
  return round === undefined || round.spot === 0n ? null : round;
}

/** What an account has in the guarantee fund. */
export function shareOf(fund: MarketRecord | null, account: number): bigint {
  return fund?.contributions?.find((member) => member.account === account)?.amount ?? 0n;
}
