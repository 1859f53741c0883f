/** What the owner of an account receives from a run, judged by the page's own checks. */

import { expect, it } from 'vitest';
import type { EngineApi } from '../../../../engine/engine.ts';
import { createEngine } from '../../../../engine/engine.ts';
import type { MarketPicture } from '../../model/picture.ts';
import type { AccountStatement } from '../../model/proofs/bundle.ts';
import { checkStatement } from '../../ui/account-check/check-statement.ts';
import { marketCalls } from '../../ui/calls.ts';

const day = opened('trading-day');

async function opened(id: string): Promise<EngineApi> {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id }, 'inline');
  await engine.move(0, { kind: 'event', target: 1500 });
  return engine;
}

it('convinces a trader who knows nothing but the keys', async () => {
  const engine = await day;
  const market = await marketCalls(engine).market(1500, 0, null);
  if ('problem' in market) throw new Error(market.problem);
  for (const { account } of market.accounts) {
    const statement = (await marketCalls(engine).statement(1500, account)) as AccountStatement;
    const checked = checkStatement(statement, account, { height: 0n, time: 0n });
    expect([account, checked?.claims.filter(({ holds }) => !holds)]).toEqual([account, []]);
    expect(checked?.claims).toContainEqual({
      name: 'signatures',
      holds: true,
      signers: 3,
      replicas: 4,
      least: 3,
    });
  }
});

it('is refused when one byte is another one, or when a newer one is known', async () => {
  const engine = await day;
  const statement = (await marketCalls(engine).statement(1500, 0)) as AccountStatement;
  const checked = checkStatement(statement, 0, { height: 1_000n, time: 0n });
  expect(checked?.claims.filter(({ holds }) => !holds)).toEqual([{ name: 'age', holds: false }]);
  const bundle = statement.bundle.replace(/.$/, (last) => (last === '0' ? '1' : '0'));
  expect(
    checkStatement({ ...statement, bundle }, 0, { height: 0n, time: 0n })?.claims.every(({ holds }) => holds),
  ).not.toBe(true);
});

it('needs a ledger that enough replicas have', async () => {
  const engine = await day;
  expect(await marketCalls(engine).statement(0, 1001)).toHaveProperty('problem');
  expect(await marketCalls(engine).statement(1500, 999)).toHaveProperty('problem');
});

it('shows a margin that three of four replicas calculate in a wrong way', async () => {
  const engine = await opened('ledger-prices-of-firefox');
  const { frame } = await engine.move(0, { kind: 'end' });
  const market = (await marketCalls(engine).market(frame.cursor, 1, null)) as MarketPicture;
  const failed = new Set<string>();
  for (const { account } of market.accounts) {
    const statement = (await marketCalls(engine).statement(frame.cursor, account)) as AccountStatement;
    const checked = checkStatement(statement, account, { height: 0n, time: 0n });
    for (const { name, holds } of checked?.claims ?? []) if (!holds) failed.add(name);
  }
  expect([...failed]).toEqual(['margin']);
});

it.each(['total-only', 'signed-sums'])(
  '%s: a false total has a certificate, and a trader notices',
  async (bug) => {
    const engine = createEngine();
    await engine.open({ kind: 'catalogue', id: `ledger-${bug}` }, 'inline');
    const { frame } = await engine.move(0, { kind: 'answer' });
    const statement = (await marketCalls(engine).statement(frame.cursor, 1)) as AccountStatement;
    const { claims = [] } = checkStatement(statement, 1, { height: 0n, time: 0n }) ?? {};
    const failed = claims.filter(({ holds }) => !holds).map(({ name }) => name);
    expect(failed).not.toEqual([]);
    expect(failed).not.toContain('signatures');
  },
);
