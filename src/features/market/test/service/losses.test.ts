/** What the page says about losses at a settlement, and what a certificate says about claims and debts. */
import { expect, it } from 'vitest';
import { good } from '../../../../../test/support/pages.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import { oneDefault } from '../../scenarios/one-default.ts';
import { oneTrade } from '../../scenarios/one-trade.ts';
import { playScenario } from '../../service/played.ts';
import { endWords, settlementWords } from '../../text/market.ts';
import { price, rows, trade } from '../support/clearing.ts';
import { judgedMarket } from '../support/judged.ts';
import { failedChecks } from '../support/trader.ts';

it('names who paid for the house, and every cut', async () => {
  const all = [
    ...oneTrade(10_000),
    ...[price('71000', '1d'), ...[1004, 1001, 1002, 1003].map(rows.check), rows.close(1004)],
    ...[price('86000', '30d'), rows.settle(0), rows.settle(1001)],
  ];
  const [step] = good(await playScenario(oneDefault(all), all.length - 1)).steps;
  const [settlement] = step?.market.settlements ?? [];
  if (step === undefined || settlement === undefined) throw new Error('expected a settlement, found none');
  const paid = settlement.bills?.[0]?.payers.map(({ who, pays }) => [who, pays / 1_000_000n]);
  expect(paid?.slice(2)).toEqual([
    ['members', 25_000n],
    ['again', 25_000n],
    ['nobody', 58_018n],
  ]);
  expect(settlement.parts.map(({ cut }) => cut && cut / 1_000_000n)).toEqual([undefined, 58_018n]);
  for (const words of [endWords(step.market), settlementWords(settlement, 0)])
    expect(words).toMatch(/1001 got 58,01\d/);
});

it('a certificate counts claims and debts, and all its checks hold', async () => {
  const game = judgedMarket({ 3: '120000', 4: '500000', 5: '500000' });
  game.ok(trade(3, 5, 10, 'NEAR', '10000'), trade(4, 3, 10, 'AM', '10000'), rows.withdraw(3, '110000'));
  game.ok(rows.exercise(4, 10, 'AM'), price('60000', '2d'), rows.settle(3, 'NEAR'));
  expect([game.debt(3), game.market.idsOf('settlement')]).toEqual([90_000, ['3']]);
  const replica = { state: snapshotToTrie(game.market.state), bugs: [] };
  expect(await failedChecks([replica, replica, replica])).toEqual([]);
});
