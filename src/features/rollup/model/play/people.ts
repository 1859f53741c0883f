/** Who takes part in the stories of a rollup, what they have, and the rows with which they start. */
import type { OperationRow } from '../../../../core/kernel/operation.ts';

const [sequencer, watcher, alice, bob] = [500, 600, 1, 2];
export const people = { sequencer, watcher, alice, bob } as const;
/** Accounts that have no part in the rollup. They may belong to anybody. */
export const outsiders = [8, 9] as const;

export const tickRow: OperationRow = { kind: 'tick' };

/** In whole USD. */
export const funds: readonly { readonly account: number; readonly usd: bigint }[] = [
  { account: sequencer, usd: 50_000n },
  { account: watcher, usd: 10_000n },
  { account: alice, usd: 25_000n },
  { account: bob, usd: 25_000n },
  ...outsiders.map((account) => ({ account, usd: 100n })),
];

/** The rollup and its clock start, and everybody brings money. */
export function start(type: string, judge: string): OperationRow[] {
  const enter = (account: number, amount: string) => ({ kind: 'enter', account, asset: 'USD', amount });
  return [
    { kind: 'rollup', sequencer, type, judge },
    tickRow,
    enter(alice, '20000'),
    enter(bob, '20000'),
    enter(sequencer, '1'),
  ];
}

/** The same on a main ledger that is empty: a built-in workload. */
export function startFromNothing(judge: string): OperationRow[] {
  const deposits = funds.map(({ account, usd }) => ({
    kind: 'deposit',
    account,
    asset: 'USD',
    amount: `${usd}`,
  }));
  return [...deposits, ...start('rollup', judge)];
}
