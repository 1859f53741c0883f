/** Scenarios that end in money: who has lost how much, and that their stories name these amounts. */

import { expect, it } from 'vitest';
import type { EngineApi } from '../../../engine/engine.ts';
import { createEngine } from '../../../engine/engine.ts';
import type { MarketPicture } from '../model/picture.ts';
import { haltedMarket, lyingOracles } from '../scenarios/wrong-prices.ts';
import { inUsd } from '../text/market.ts';
import { marketCalls } from '../ui/calls.ts';

async function atTheEnd(id: string): Promise<{ engine: EngineApi; cursor: number }> {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id }, 'inline');
  const { frame } = await engine.move(0, { kind: 'event', target: 5_000 });
  return { engine, cursor: frame.cursor };
}

async function marketAfter(id: string): Promise<MarketPicture> {
  const { engine, cursor } = await atTheEnd(id);
  return (await marketCalls(engine).market(cursor, 2, null)) as MarketPicture;
}

it('two lying oracles take money from one account and give it to another', async () => {
  const { accounts } = await marketAfter('lying-oracles');
  const equity = new Map(accounts.map((trader) => [trader.account, trader.equity ?? 0n]));
  const [lost, won] = [
    60_000_000_000n - (equity.get(1002) ?? 0n),
    (equity.get(1003) ?? 0n) - 100_000_000_000n,
  ];
  expect([lost, won]).toEqual([50_834_015_853n, 49_273_251_450n]);
  expect(lyingOracles.story?.join()).toContain(inUsd(lost));
});

it('the others pay for a trader whom nobody could ask in time', async () => {
  const { defaults } = await marketAfter('halted-market');
  const bill = defaults[0]?.bill;
  const shares = bill?.payers.find(({ who }) => who === 'members')?.shares ?? [];
  expect(shares).toMatchObject([{ account: 1001 }, { account: 1003 }]);
  for (const amount of [bill?.missing ?? 0n, ...shares.map(({ amount }) => amount)])
    expect(haltedMarket.story?.join()).toContain(inUsd(amount));
});
