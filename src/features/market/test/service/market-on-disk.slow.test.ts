/** A market on disk: replicas come back from it or from others, and the trace hash covers its root. */

import { expect, it } from 'vitest';
import { logIds } from '../../../../../test/support/runs/budget.ts';
import { known } from '../../../../assembly/known.ts';
import { runScenario } from '../../../../assembly/run.ts';
import type { Application } from '../../../../core/kernel/application.ts';
import { createLedger } from '../../../../core/ledger/application.ts';
import { createGenesis, createVerifier } from '../../../../core/ledger/keys.ts';
import { effectsDigest } from '../../../../core/replica/effects-digest.ts';
import { validateScenario } from '../../../../core/scenario/validate.ts';
import { createMarket } from '../../model/clearing/market.ts';
import { builtinTradingDay } from '../../scenarios/builtin-trading-day.ts';
import { authenticator, clearingOf } from '../support/clearing.ts';

/** The protocols that send whole states. */
const withSnapshots = logIds.filter((id) =>
  known.protocols[id]?.types?.some((type) => /STATE|SNAPSHOT/.test(type)),
);

it.each(withSnapshots)('%s: a replica restarts from its disk, and one without gets the state', async (id) => {
  const checked = validateScenario(
    {
      version: 1,
      id: 'market-on-disk',
      protocol: { id, replicas: 4 },
      workload: { source: 'builtin:trading-day', everyMs: 50 },
      commands: [
        { atMs: 4000, do: 'crash', replica: 1 },
        { atMs: 4200, do: 'recover', replica: 1 },
        { atMs: 7000, do: 'lose-disk', replica: 2 },
        { atMs: 8000, do: 'recover', replica: 2 },
      ],
    },
    known,
  );
  if (!checked.ok) throw new Error(checked.problem);
  const restored = new Set<string>();
  const { replicas, verdicts } = await runScenario(checked.value, builtinTradingDay(), {
    onEvent(event) {
      if (event.kind === 'replica' && event.effects.some(({ kind }) => kind === 'restore'))
        restored.add(`R${event.replica} ${event.input.kind}`);
    },
  });
  expect([...restored]).toEqual(expect.arrayContaining(['R1 recover', 'R2 message']));
  expect(new Set(replicas.map(({ stateRoot }) => stateRoot)).size).toBe(1);
  expect(verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});

it('the trace hash covers the root of a market, and every byte of a ledger of payments', () => {
  const [before, after] = [clearingOf({ 1001: '5' }).state, clearingOf({ 1001: '6' }).state];
  const bare = ({ hash }: { hash?: string }) => ({ hash });
  const genesis = createGenesis(authenticator, [1001]);
  const [market, payments] = [createMarket(), undefined].map((abilities) =>
    createLedger(genesis, createVerifier(authenticator), abilities),
  ) as [Application, Application];
  const digest = (snapshot: object, application: Application) =>
    effectsDigest([{ kind: 'persist', key: 'stable', value: { content: { snapshot } } }], [], application);
  expect(digest(after, market)).not.toBe(digest(before, market));
  expect(digest(bare(before as object), market)).toBe(digest(before, market));
  expect(digest(bare(before as object), payments)).not.toBe(digest(before, payments));
});
