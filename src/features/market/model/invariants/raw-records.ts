/**
 * Reads the records of a market from their bytes. It repeats the layouts and shares no code with the rules.
 */
import type { Hex } from '../../../../core/kernel/ids.ts';
import {
  createRecordReader,
  type RawKind,
  type RawNode,
  type RawReader,
  type RawRecord,
} from '../../../../core/ledger/audit/raw-state.ts';

export interface MarketRecord extends RawRecord {
  readonly positions?: readonly { readonly series: number; readonly quantity: bigint }[];
  readonly series?: RawSeries;
  readonly contract?: RawContract;
  readonly round?: RawRound;
  readonly expiry?: RawExpiry;
  /** Only in the guarantee fund: who paid what. */
  readonly contributions?: readonly { readonly account: number; readonly amount: bigint }[];
  /** Only in the guarantee fund: how many auctions are open. */
  readonly estates?: number;
  /** What an account owes the house, and what the house could not pay it. The difference is the amount. */
  readonly debt?: bigint;
  readonly unpaid?: bigint;
  /** What an account is owed for options that expired at this time. */
  readonly claim?: { readonly time: bigint; readonly amount: bigint };
}

export interface RawContract {
  readonly code: number;
  readonly isClosed: boolean;
  /** When it last went on, in seconds of the ledger. */
  readonly time: bigint;
  /** What is left to do, as bytes. */
  readonly term: Hex;
}

export interface RawSeries {
  readonly code: number;
  readonly kind: 'call' | 'put';
  readonly style: 'european' | 'american';
  readonly strike: bigint;
  readonly expiry: bigint;
  readonly open: bigint;
}

/** The last prices of the oracles. */
export interface RawRound {
  readonly spot: bigint;
  readonly volatility: bigint;
  readonly rate: bigint;
  readonly time: bigint;
  readonly tick: bigint;
}

export interface RawExpiry {
  readonly time: bigint;
  readonly price: bigint;
  readonly left: bigint;
  readonly owed: bigint;
}

const usd = 1;

export const recordKinds: readonly RawKind<MarketRecord>[] = [
  [
    '02',
    5,
    (key, value) => ({ name: `account ${key.small(4)}`, amounts: [], positions: readPositions(value) }),
  ],
  ['03', 5, readSeries],
  ['040002', 3, readRound],
  ['040002', 11, readExpiry],
  ['040002', 15, readClaim],
  ['05', 5, readContract],
  ['07', 1, readFund],
  ['08', 5, readEstate],
  ['0c', 5, readDues],
];

export const rawRecord: (node: RawNode) => MarketRecord | null = createRecordReader(recordKinds);

/** u32 count of (u32 series | i128 quantity) */
function readPositions(value: RawReader): NonNullable<MarketRecord['positions']> {
  return value.items(() => ({ series: value.small(4), quantity: value.signed(16) }));
}

/** u8 type | u8 style | u128 strike | u64 expiry | u128 open */
function readSeries(key: RawReader, value: RawReader): MarketRecord {
  const code = key.small(4);
  const kind = value.small(1) === 0 ? 'call' : 'put';
  const style = value.small(1) === 0 ? 'european' : 'american';
  const series = {
    code,
    kind,
    style,
    strike: value.wide(16),
    expiry: value.wide(8),
    open: value.wide(16),
  } as const;
  return { name: `series ${code.toString(36).toUpperCase()}`, amounts: [], series };
}

/** u128 spot | u128 volatility | i128 rate | u64 time | u64 tick | … */
function readRound(_key: RawReader, value: RawReader): MarketRecord {
  const [spot, volatility, rate] = [value.wide(16), value.wide(16), value.signed(16)];
  const round = { spot, volatility, rate, time: value.wide(8), tick: value.wide(8) };
  return { name: 'the last price', amounts: [], round };
}

/** u128 price | u128 left | u128 pool | u128 owed */
function readExpiry(key: RawReader, value: RawReader): MarketRecord {
  const time = key.wide(8);
  const [price, left, pool, owed] = [value.wide(16), value.wide(16), value.wide(16), value.wide(16)];
  const amounts = [{ asset: usd, amount: pool }];
  return { name: `the settlement at ${time} s`, amounts, expiry: { time, price, left, owed } };
}

function readClaim(key: RawReader, value: RawReader): MarketRecord {
  const claim = { time: key.wide(8), amount: value.wide(16) };
  return { name: `account ${key.small(4)}`, amounts: [], claim };
}

/**
 * u32 count of (text party | u16 asset | u128 amount) | u32 count of (text name | text by | i128 number)
 * | u64 time | u32 count of (text party | u32 account) | term
 */
function readContract(key: RawReader, value: RawReader): MarketRecord {
  const code = key.small(4);
  const amounts = value.items(() => {
    value.skip(value.small(4));
    return { asset: value.small(2), amount: value.wide(16) };
  });
  value.items(() => {
    value.skip(value.small(4));
    value.skip(value.small(4));
    value.skip(16);
  });
  const time = value.wide(8);
  value.items(() => {
    value.skip(value.small(4));
    value.skip(4);
  });
  const term = value.rest();
  const contract = { code, isClosed: term === '00', time, term };
  return { name: `contract ${code.toString(36).toUpperCase()}`, amounts, contract };
}

/** u32 estates | u32 count of (u32 account | u128 contribution) */
function readFund(_key: RawReader, value: RawReader): MarketRecord {
  const estates = value.small(4);
  const contributions = value.items(() => ({ account: value.small(4), amount: value.wide(16) }));
  const amounts = contributions.map(({ amount }) => ({ asset: usd, amount }));
  return { name: 'the guarantee fund', amounts, contributions, estates };
}

/** u128 cash | positions */
function readEstate(key: RawReader, value: RawReader): MarketRecord {
  const amounts = [{ asset: usd, amount: value.wide(16) }];
  return { name: `the estate of account ${key.small(4)}`, amounts, positions: readPositions(value) };
}

/** u128 debt | u128 unpaid | … */
function readDues(key: RawReader, value: RawReader): MarketRecord {
  const [debt, unpaid] = [value.wide(16), value.wide(16)];
  const amounts = [{ asset: usd, amount: unpaid - debt }];
  return { name: `the dues of account ${key.small(4)}`, amounts, debt, unpaid };
}
