/** Each party of a contract is told about it. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Default, HeldContract, Trader } from '../../model/picture.ts';
import { Promises } from '../../ui/panel/market-panel.tsx';

const parties = ['buyer', 'seller', 'arbiter'].map((party, at) => ({ party, account: at + 1 }));
const open: HeldContract = { code: 'C1', parties, held: [], unpaid: [], awaited: [], until: 5 };
const money = { cash: 0n, equity: 0n, maintenance: 0n, initial: 0n };

function told(
  account: number,
  contracts: readonly HeldContract[],
  defaults: readonly Default[] = [],
): string {
  const trader: Trader = { account, positions: [], status: 'normal', ...money };
  return renderToStaticMarkup(<Promises trader={trader} contracts={contracts} defaults={defaults} now={0} />);
}

it.each(parties)(
  'the $party reads its role and the contract, also when it is closed',
  ({ party, account }) => {
    for (const contract of [open, { ...open, until: null }]) {
      expect(told(account, [contract])).toMatch(new RegExp(`${party} in contract C1`));
      expect(told(account, [contract])).not.toContain('<p>');
    }
  },
);

it('another account reads nothing of it', () => {
  expect(told(4, [open])).toBe(told(4, []));
  expect(told(4, [])).toContain('<p>');
});

it('a liquidated trader reads the promises that it lost', () => {
  const option = { code: 'C66', kind: 'call', strike: 1n, expiry: 9 } as const;
  const sale = { cash: 0n, worth: 0n, buyer: 0, demand: 0n, returned: 0n, penalty: 0n };
  const positions = [{ option, quantity: -10n }];
  const lost = { account: 4, opened: 1, closed: null, positions, ...sale, bill: { missing: 0n, payers: [] } };
  expect(told(4, [], [lost])).toContain('C66');
  expect(told(5, [], [lost])).toBe(told(5, []));
});
