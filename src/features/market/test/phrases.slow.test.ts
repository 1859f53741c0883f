/** What the lessons and challenges of the market leave untried of its phrases. */
import { expect, it } from 'vitest';
import { lessonRun, playLessonText } from '../../../../test/support/course.ts';
import { fundRequests, fundShares } from '../model/day.ts';
import { sellerBarsOf } from '../model/seller-bars.ts';
import { proofsAt } from '../service/proofs.ts';
import { wholeMarket } from '../service/whole-market.ts';

const lesson = (scenario: string, lines: string) => `# T\n## S\nscenario: ${scenario}\n${lines}\nsay: A.`;

it('one oracle cannot move the price, two can, and honest ones need two rounds for a large move', async () => {
  const lines = `with: {"workload": {"count": 3}}
until: all is done
do: one oracle reports 43000 USD
until: all is done
check: price of bitcoin = 60000 and not the last command is refused
do: two oracles report 20000 USD
until: all is done
check: price of bitcoin = 60000 and the last command is refused
do: two oracles report 36000 USD
until: all is done
check: price of bitcoin = 36000
do: the price moves to 60000 USD
until: all is done
check: price of bitcoin = 60000 and slots executed at R0 = 8 and paid by the second call = 0`;
  expect(await playLessonText(lesson('lying-oracles', lines))).toHaveLength(1);
});

it.each([
  ['a run without a market does not know them', 'first-light', 'check: missing money = 0', /a value/],
  ['a price needs one before it', 'lying-oracles', 'do: the price moves to 5 USD', /price of bitcoin/],
])('%s', async (_, scenario, line, cause) => {
  await expect(playLessonText(lesson(scenario, line))).rejects.toThrow(cause);
});

it('a member that leaves the fund before the check loses nothing', async () => {
  const lines = `with: {"workload": {"source": "builtin:one-trade", "everyMs": 0}}
until: all is done
do: the price moves to 80000 USD
do: account 1003 takes 50000 USD out of the fund
do: check account 1004
do: close out account 1004
until: all is done`;
  const scenario = '{"version": 1, "id": "trade", "protocol": {"id": "pbft", "replicas": 4}}';
  const market = wholeMarket(...(await lessonRun(lesson(scenario, lines))), 0, null);
  if (market === null) throw new Error('expected a market, found none');
  expect(fundRequests(market).map(({ row }) => row?.kind)).toEqual(['fund', 'check']);
  expect(fundShares(market).map(({ share }) => Number(share) / 1e6)).toEqual([30_000, 20_000, 0, 15_000]);
  expect(fundShares(market).map(({ lost }) => lost > 0n)).toEqual([true, true, false, true]);
});

it.each(['total-only', 'signed-sums'])('with %s, only valid proofs give the signed hash', async (bug) => {
  const lines = `with: {"applicationBugs": [{"bug": "${bug}", "replicas": [1, 2, 3]}]}
until: everybody has executed slot 1`;
  const proofs = proofsAt(...(await lessonRun(lesson('ledger-signed-sums', lines))));
  expect(proofs?.traders.some(({ accepts }) => !accepts)).toBe(true);
  for (const { hash, accepts, parts } of proofs?.traders ?? []) {
    expect(hash === proofs?.hash).toBe(accepts);
    expect(hash === null).toBe(parts.some(({ cash }) => cash < 0n));
  }
  expect(proofs.refusers).toEqual([0]);
  expect(proofs.tree.root.cash).toBe(proofs.total);
  expect(proofs.tree.root.trueCash).toBeGreaterThan(proofs.total);
  expect(proofs.tree.leaves.at(-1).kind).toBe(bug === 'signed-sums' ? 'invented' : 'account');
});

it('the seller’s bars show what a refused sale would have led to', async () => {
  const sell = async (count: number) => {
    const lines = `with: {"workload": {"source": "builtin:one-trade", "everyMs": 0, "count": 11}}
until: all is done
do: account 1004 sells 5 options to account 1001
until: all is done
do: account 1004 sells ${count} options to account 1001
until: all is done`;
    const scenario = '{"version": 1, "id": "trade", "protocol": {"id": "pbft", "replicas": 4}}';
    const market = wholeMarket(...(await lessonRun(lesson(scenario, lines))), 0, null);
    return { bars: sellerBarsOf(market), missing: market.last.refused?.missing };
  };
  expect((await sell(1)).bars).toMatchObject({ options: 6n, isRefused: false });
  const { bars, missing } = await sell(10);
  expect(bars).toMatchObject({ options: 15n, isRefused: true });
  expect(Number(bars.debt + bars.margin - bars.cash) / Number(missing)).toBeCloseTo(1, 4);
});
