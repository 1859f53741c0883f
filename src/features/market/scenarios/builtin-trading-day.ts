/**
 * The workload `builtin:trading-day`, in days of 200 rows. After a quiet morning the price of bitcoin jumps
 * overnight, and account 1004 cannot pay for the options that it sold. The next morning other options expire.
 * The rows do not depend on the seed of the run. Each day ends without positions, so that it can be repeated.
 */
import type { OperationRow } from '../../../core/kernel/operation.ts';

const rowsOfDay = 200;
const daySeconds = 2 * 86_400;

/** What the accounts bring each day in USD, and what they add to the guarantee fund. */
const members: readonly (readonly [account: number, cash: string, fund?: string])[] = [
  [0, '10000'],
  [1001, '500000', '30000'],
  [1002, '400000', '20000'],
  [1003, '300000', '50000'],
  [1004, '96194.587678', '15000'],
  [1005, '250000'],
  [1006, '250000'],
  [1007, '250000'],
  [1008, '250000'],
];
const traders = [1001, 1002, 1003, 1005, 1006, 1007, 1008] as const;

/** The series, with their price in the morning and after the jump. The first two expire on the next day. */
const options = [
  { name: 'D62', type: 'call', strike: '62000', lasts: 115_200, morning: '222.43', evening: '15401.42' },
  { name: 'E58', type: 'put', strike: '58000', lasts: 115_200, morning: '199.55', evening: '0.01' },
  { name: 'C66', type: 'call', strike: '66000', lasts: 2_592_000, morning: '2033.87', evening: '14110.53' },
  { name: 'C72', type: 'call', strike: '72000', lasts: 2_592_000, morning: '875.20', evening: '10166.56' },
  { name: 'P54', type: 'put', strike: '54000', lasts: 2_592_000, morning: '1549.58', evening: '347.55' },
] as const;
type Option = (typeof options)[number];

/** What the oracles report in the morning, one round every hour. */
const morning = ['60120', '59940', '60210', '60050', '59880', '60000', '60150'] as const;

const tradesOfHour = 13;

/** Returns whole days, with at least `count` rows in all. */
export function builtinTradingDay(count = rowsOfDay): readonly OperationRow[] {
  const days = Math.max(1, Math.ceil(count / rowsOfDay));
  return Array.from({ length: days }, (_, day) => rowsOf(day)).flat();
}

function rowsOf(day: number): readonly OperationRow[] {
  const market = new Day(day);
  const rows = [
    ...opening(market),
    ...quietMorning(market),
    ...jump(market),
    ...afternoon(market),
    ...expiry(market),
    ...evening(market),
  ];
  return [...rows, ...payments(rowsOfDay - rows.length)];
}

/** Writes the rows of one day and counts the positions that they leave. */
class Day {
  private readonly start: number;
  private readonly suffix: string;
  /** By series: the contracts of each trader. */
  private readonly held = new Map<string, Map<number, number>>();

  constructor(day: number) {
    this.start = day * daySeconds;
    this.suffix = day === 0 ? '' : day.toString(36).toUpperCase();
  }

  list({ name, type, strike, lasts }: Option): OperationRow {
    const terms = { type, style: 'european', strike, expiry: `${this.start + lasts}s` };
    return { kind: 'series', series: this.code(name), ...terms };
  }

  /** A round of three oracles, or of four if the last one lies. */
  price(spot: string, seconds: number, volatility = '0.6', lie?: string): OperationRow {
    const prices = [spot, spot, spot, ...(lie === undefined ? [] : [lie])];
    const reporters = prices.map((_, index) => 101 + index);
    const time = `${this.start + seconds}s`;
    return { kind: 'price', reporters, prices: prices.join(' '), volatility, rate: '0.05', time };
  }

  trade(buyer: number, seller: number, name: string, quantity: number, premium: string): OperationRow {
    this.move(name, buyer, quantity);
    this.move(name, seller, -quantity);
    return { kind: 'trade', buyer, seller, series: this.code(name), quantity, premium };
  }

  settle(account: number): OperationRow {
    return { kind: 'settle', series: this.code('D62'), account };
  }

  /** Contracts by account, from the one that sold most. */
  positions(name: string): readonly (readonly [account: number, quantity: number])[] {
    return [...(this.held.get(name) ?? [])].filter(([, held]) => held !== 0).sort(([, a], [, b]) => a - b);
  }

  move(name: string, account: number, more: number): void {
    const held = this.held.get(name) ?? new Map<number, number>();
    this.held.set(name, held.set(account, (held.get(account) ?? 0) + more));
  }

  private code(name: string): string {
    return `${name}${this.suffix}`;
  }
}

/** Account 1004 sells ten calls and has exactly the margin for them. */
function opening(market: Day): readonly OperationRow[] {
  return [
    ...members.map(([account, amount]) => ({ kind: 'deposit', account, asset: 'USD', amount })),
    ...members.flatMap(([account, , amount]) =>
      amount === undefined ? [] : [{ kind: 'fund', account, amount }],
    ),
    ...options.map((option) => market.list(option)),
    market.price('60000', 0),
    market.trade(1001, 1004, 'C66', 10, '2033.873926'),
  ];
}

/** Small trades at small changes of the price. One oracle lies, and 1004 cannot take its margin out. */
function quietMorning(market: Day): readonly OperationRow[] {
  return morning.flatMap((spot, hour) => [
    market.price(spot, 3600 * (hour + 1), '0.6', hour === 2 ? '6' : undefined),
    ...Array.from({ length: tradesOfHour }, (_, index) =>
      smallTrade(market, tradesOfHour * hour + index, 'morning'),
    ),
    hour === 3
      ? { kind: 'withdraw', account: 1004, asset: 'USD', amount: '50000' }
      : { kind: 'check', account: traders[hour] ?? 0 },
  ]);
}

function smallTrade(market: Day, index: number, time: 'morning' | 'evening'): OperationRow {
  const round = Math.floor(index / traders.length);
  const buyer = traders[index % traders.length] ?? 0;
  const seller = traders[(index + 1 + (round % (traders.length - 1))) % traders.length] ?? 0;
  const option = options[(index + round) % options.length] as Option;
  return market.trade(buyer, seller, option.name, 1 + (index % 2), option[time]);
}

/** The price rises by 30 %. The positions of 1004 are sold, and the survivors pay what is missing. */
function jump(market: Day): readonly OperationRow[] {
  market.move('C66', 1004, 10);
  market.move('C66', 1002, -10);
  return [
    market.price('78000', 86_400, '0.85'),
    { kind: 'check', account: 1004 },
    { kind: 'bid', account: 1003, estate: 1004, demand: '165000' },
    { kind: 'bid', account: 1002, estate: 1004, demand: '162063.46598' },
    { kind: 'fund', account: 1003, amount: '-50000' },
    { kind: 'close', estate: 1004 },
    ...traders.map((account) => ({ kind: 'check', account })),
  ];
}

function afternoon(market: Day): readonly OperationRow[] {
  const trades = Array.from({ length: 10 }, (_, index) => smallTrade(market, index, 'evening'));
  return [market.price('77400', 100_800, '0.84'), ...trades];
}

/**
 * Who owes money pays first. All who are owed money ask again when everybody has paid. The last one of them
 * has its money by then, and gets nothing twice.
 */
function expiry(market: Day): readonly OperationRow[] {
  const calls = new Map(market.positions('D62'));
  const holders = traders.filter(
    (account) => calls.has(account) || new Map(market.positions('E58')).has(account),
  );
  const ordered = holders.toSorted((a, b) => (calls.get(a) ?? 0) - (calls.get(b) ?? 0));
  const winners = ordered.filter((account) => (calls.get(account) ?? 0) > 0);
  return [
    market.price('77600', 115_200, '0.82'),
    ...ordered.map((account) => market.settle(account)),
    ...winners.map((account) => market.settle(account)),
  ];
}

/** Sellers buy back from holders until nobody has a position. */
function evening(market: Day): readonly OperationRow[] {
  const rows = options.slice(2).flatMap(({ name, evening: premium }) => {
    const trades: OperationRow[] = [];
    for (;;) {
      const positions = market.positions(name);
      const [seller, holder] = [positions[0], positions.at(-1)];
      if (seller === undefined || holder === undefined) return trades;
      trades.push(market.trade(seller[0], holder[0], name, Math.min(-seller[1], holder[1]), premium));
    }
  });
  return [market.price('77600', 118_800, '0.82'), ...rows];
}

function payments(count: number): readonly OperationRow[] {
  return Array.from({ length: count }, (_, index) => ({
    kind: 'transfer',
    account: traders[index % traders.length] ?? 0,
    to: traders[(index + 3) % traders.length] ?? 0,
    asset: 'USD',
    amount: `${25 + index}.50`,
  }));
}
