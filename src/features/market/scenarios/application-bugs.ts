/**
 * One scenario for each mistake of the ledger in src/features/market/application-bugs.md. Three of four
 * replicas have it, so that they certify a wrong state. Payments follow, because a checkpoint compares states
 * only every two slots.
 */
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { balances, transfer } from '../../../core/scenario/builders.ts';
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

interface Part {
  readonly bug: string;
  readonly title: string;
  readonly story: readonly [string, string, string];
  /** The verdict that notices the wrong state. Absent: the state is right. */
  readonly violated?: string;
  /** USD by account. */
  readonly opening: Readonly<Record<number, string>>;
  readonly rows: readonly OperationRow[];
}

/** Two accounts that have nothing to do with the mistake. */
const [payer, payee] = [8, 9];

function scenarioOf({ bug, title, story, violated, opening, rows }: Part): ScenarioSource {
  const payment = transfer(payer, payee, '1');
  return {
    version: 1,
    id: `ledger-${bug}`,
    title,
    story: [...story],
    protocol: { id: 'pbft', replicas: 4, options: { checkpointInterval: 2 } },
    network: { delayMs: { min: 10, max: 10 } },
    workload: {
      opening: balances({ ...opening, [payer]: '100' }),
      commands: [...rows, ...Array.from({ length: 8 }, () => payment)],
      everyMs: 50,
    },
    applicationBugs: [{ bug, replicas: [1, 2, 3] }],
    ...(violated === undefined
      ? { expect: { verdicts: safeAndLive } }
      : { until: { violated }, expect: { verdicts: { [violated]: 'violated' } } }),
  };
}

function pay(account: number, to: number, amount: string, more: Partial<OperationRow> = {}): OperationRow {
  return { kind: 'transfer', account, to, asset: 'USD', amount, ...more } as OperationRow;
}

function series(code: string, type: 'call' | 'put', strike: string, expiry: string): OperationRow {
  return { kind: 'series', series: code, type, style: 'european', strike, expiry };
}

function price(spot: string, time: string, volatility = '0.6'): OperationRow {
  const prices = `${spot} ${spot} ${spot}`;
  return { kind: 'price', reporters: [101, 102, 103], prices, volatility, rate: '0.05', time };
}

function trade(buyer: number, seller: number, code: string, quantity: number, premium: string): OperationRow {
  return { kind: 'trade', buyer, seller, series: code, quantity, premium };
}

const check = (account: number): OperationRow => ({ kind: 'check', account });
const settle = (account: number, code: string): OperationRow => ({ kind: 'settle', series: code, account });
const close = (estate: number): OperationRow => ({ kind: 'close', estate });

const listing = [series('C66', 'call', '66000', '30d'), price('60000', '0s')];

/** The seller has enough margin only at the price that this browser finds. */
const floatingPoint = (engine: string, cash = '67605.54'): Part => ({
  bug: `prices-of-${engine.toLowerCase()}`,
  title: `Prices in floating point: ${engine}`,
  story: [
    'Account 2 sells ten options. Three replicas price them in floating point, as a browser does.',
    'Their price is off by a fraction of a cent, which decides whether the seller has enough margin.',
    'Two browsers even differ from each other in the last digit.',
  ],
  violated: 'ledger/prices',
  opening: { 1: '50000', 2: cash },
  rows: [
    series('Q69', 'call', '69500', '139d'),
    price('57378.87', '0s', '0.46'),
    trade(1, 2, 'Q69', 10, '2939.9'),
    check(2),
  ],
});

const falseTotal = (bug: string, title: string, how: string): Part => ({
  bug,
  title,
  story: [
    'Three replicas sign a false total. Open the market, press Next command twice, and then Check.',
    `The clearing house owes 200 USD, and admits at most 100 USD. ${how}`,
    'All balances are right, so every verdict holds. Only the check of a trader fails.',
  ],
  opening: { 1: '10', 2: '20', 3: '30', 4: '40' },
  rows: [price('60000', '0s')],
});

/** Account 4 has sold ten calls to its partner, account 1. After a rise of 15 % it lacks margin. */
const robbery = {
  opening: { 0: '5000', 1: '50000', 2: '300000', 4: '82000' },
  rows: [
    { kind: 'fund', account: 2, amount: '100000' },
    ...listing,
    trade(1, 4, 'C66', 10, '2000'),
    price('69000', '1d'),
  ],
};

const robberies: readonly Part[] = [
  {
    bug: 'no-reserve',
    title: 'One bid takes the fund',
    story: [
      'Account 4 lacks margin. It has 102,000 USD, and its promises cost only 63,552 USD.',
      'Its partner is the only bidder, and demands 200,000 USD. Three replicas know no reserve price.',
      'The clearing house and account 2 pay 98,000 USD for a trader who could pay.',
    ],
    violated: 'ledger/estate-first',
    opening: robbery.opening,
    rows: [
      ...robbery.rows,
      check(4),
      { kind: 'bid', account: 1, estate: 4, demand: '200000' },
      ...[check(1), check(2), close(4)],
    ],
  },
  {
    bug: 'safer-at-any-price',
    title: 'A safer trade that empties an account',
    story: [
      'Account 4 lacks margin. It buys seven options back from its partner, at more than twice their price.',
      'Its margin falls by more than its equity, so three replicas call the trade safer.',
      'Account 4 could pay before the trade. Now it cannot, and the others will.',
    ],
    violated: 'ledger/solvency',
    opening: robbery.opening,
    rows: [...robbery.rows, trade(4, 1, 'C66', 7, '14500')],
  },
];

const parts: readonly Part[] = [
  floatingPoint('Firefox'),
  floatingPoint('Chromium'),
  {
    bug: 'margin-by-order',
    title: 'A margin that depends on the order',
    story: [
      'Account 4 has sold options, and has bought others that protect it. So it needs 28,205 USD of margin.',
      'Replicas that were restored once add up the same positions in another order, and ask for 64,956 USD.',
      'Account 4 takes out 40,000 USD. Some replicas allow it, and others refuse.',
    ],
    violated: 'ledger/margins',
    opening: { 1: '100000', 4: '100000' },
    rows: [
      ...listing,
      series('C72', 'call', '72000', '30d'),
      series('P54', 'put', '54000', '30d'),
      trade(4, 1, 'C72', 10, '875.2'),
      trade(1, 4, 'C66', 10, '2033.87'),
      trade(1, 4, 'P54', 5, '1549.58'),
      { kind: 'withdraw', account: 4, asset: 'USD', amount: '40000' },
      check(4),
    ],
  },
  {
    bug: 'signature-unchecked',
    title: 'A payment without its owner',
    story: [
      'Account 2 writes a payment of 1,000 USD from account 1 to itself, and signs it with its own key.',
      'Three replicas do not check signatures. They outvote the one that does.',
      'All balances still add up, and the wrong state has a valid certificate.',
    ],
    violated: 'ledger/authority',
    opening: { 1: '1000', 2: '10' },
    rows: [pay(1, 2, '1000', { signer: 2 })],
  },
  {
    bug: 'nonce-unchecked',
    title: 'A payment that is paid twice',
    story: [
      'Account 1 pays 400 USD to account 2. Account 2 sends the same signed payment again.',
      'Three replicas do not compare nonces, and pay a second time.',
      'All balances still add up: the money was not made, it was taken.',
    ],
    violated: 'ledger/nonces',
    opening: { 1: '1000' },
    rows: [pay(1, 2, '400'), pay(1, 2, '400', { nonce: 0 })],
  },
  {
    bug: 'own-clock',
    title: 'Every replica has a clock of its own',
    story: [
      'Two seconds before an option expires, account 1 buys it.',
      'Three replicas look at their own clocks, which are one, two and three seconds ahead.',
      'For two of them the option has expired. No state has enough votes, and the run stops.',
    ],
    violated: 'state-root',
    opening: { 1: '50000', 2: '100000' },
    rows: [series('H60', 'call', '60000', '1h'), price('60000', '3598s'), trade(1, 2, 'H60', 1, '4')],
  },
  {
    bug: 'settled-again',
    title: 'A winner who is paid twice',
    story: [
      'Accounts 1 and 2 have bought options from account 3, and both have won 14,000 USD.',
      'Three replicas forget to delete what they have paid. Account 2 is settled twice and gets 28,000 USD.',
      'For account 1, nothing is left.',
    ],
    violated: 'ledger/settlement',
    opening: { 1: '50000', 2: '50000', 3: '100000' },
    rows: [
      ...listing,
      trade(1, 3, 'C66', 1, '2033.87'),
      trade(2, 3, 'C66', 1, '2033.87'),
      price('80000', '30d'),
      ...[3, 1, 2, 2, 1].map((account) => settle(account, 'C66')),
    ],
  },
  {
    bug: 'rounded-up',
    title: 'Money from rounding',
    story: [
      'In every trade, three replicas round in favour of both accounts.',
      'Each trade makes 0.000002 USD that nobody has paid in.',
      'Only a verdict that adds up all money notices it.',
    ],
    violated: 'ledger/conservation',
    opening: { 1: '50000', 2: '100000' },
    rows: [...listing, trade(1, 2, 'C66', 1, '2033.87'), trade(2, 1, 'C66', 1, '2033.87')],
  },
  {
    bug: 'old-price',
    title: 'Money that leaves at an old price',
    story: [
      'Account 4 has sold ten options. No new price arrives for 20 commands.',
      'Three replicas do not ask how old the last price is, and let account 4 take out 18,000 USD.',
      'Then bitcoin costs 78,000 USD. What account 4 took out is missing, and the others pay.',
    ],
    violated: 'ledger/margin-kept',
    opening: { 0: '10000', 1: '100000', 4: '99200' },
    rows: [
      { kind: 'fund', account: 1, amount: '60000' },
      ...listing,
      trade(1, 4, 'C66', 10, '2033.87'),
      ...Array.from({ length: 21 }, () => pay(payer, payee, '1')),
      { kind: 'withdraw', account: 4, asset: 'USD', amount: '18000' },
      price('78000', '1d', '0.85'),
      check(4),
      ...Array.from({ length: 4 }, () => pay(payer, payee, '1')),
      close(4),
    ],
  },
  {
    bug: 'nonce-kept',
    title: 'A refused payment that comes back',
    story: [
      'Account 1 wants to pay 400 USD and has only 100 USD. The payment is refused.',
      'Later it has 1,000 USD, and account 2 sends the old payment again.',
      'Three replicas did not use up its nonce when they refused it. Now they carry it out.',
    ],
    violated: 'ledger/nonces',
    opening: { 1: '100' },
    rows: [
      pay(1, 2, '400'),
      { kind: 'deposit', account: 1, asset: 'USD', amount: '900' },
      pay(1, 2, '400', { nonce: 0 }),
    ],
  },
  ...robberies,
  falseTotal('total-only', 'A total that hides the others', 'It shows each trader other neighbours.'),
  falseTotal('signed-sums', 'An invented debtor', 'It invents an account that owes the rest.'),
];

export const applicationBugs: readonly ScenarioSource[] = parts.map(scenarioOf);

/** The seller has enough margin in one browser and not in the other one. */
export const twoBrowsers: ScenarioSource = {
  ...scenarioOf(floatingPoint('Firefox', '67605.539153')),
  id: 'ledger-two-browsers',
  title: 'Prices in floating point: two browsers',
  story: [
    'Account 2 sells ten options. All replicas price them in floating point.',
    'Two run in Firefox and find 2,939.907560 USD. Two run in Chromium and find 2,939.907559 USD.',
    'The last digit decides whether the seller has enough margin. No state gets three votes: the run stops.',
  ],
  applicationBugs: [
    { bug: 'prices-of-firefox', replicas: [0, 1] },
    { bug: 'prices-of-chromium', replicas: [2, 3] },
  ],
  until: { violated: 'progress' },
  expect: { verdicts: { 'state-root': 'violated', progress: 'violated' } },
};
