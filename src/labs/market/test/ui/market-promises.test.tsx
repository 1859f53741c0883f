/** Each party of a contract is told about it. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { HeldContract, Trader } from '../../model/picture.ts';
import { Promises } from '../../ui/panel/promises.tsx';

const parties = ['buyer', 'seller', 'arbiter'].map((party, at) => ({ party, account: at + 1 }));
const open: HeldContract = { code: 'C1', parties, held: [], awaited: [], until: 5 };
const money = { cash: 0n, equity: 0n, maintenance: 0n, initial: 0n };

function told(account: number, contracts: readonly HeldContract[]): string {
  const trader: Trader = { account, positions: [], status: 'normal', ...money };
  return renderToStaticMarkup(<Promises trader={trader} contracts={contracts} defaults={[]} now={0} />);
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
