/** Why the ledgers of a market went apart, computed from the run. */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';
import { pageSession, runTo } from '../../../../../test/support/pages.ts';
import { catalogueSessions } from '../../../../../test/support/runs/sessions.ts';
import { printResult } from '../../../../../test/support/summaries/check.ts';
import { findScenario } from '../../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../../assembly/known.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { splitAt } from '../../service/split.ts';

async function runOf(id: string): Promise<PageRun> {
  const session = catalogueSessions.find(({ scenario }) => scenario.id === id);
  if (session === undefined) throw new Error(`expected ${id} in the catalogue`);
  return runTo(pageSession(session), 1_000);
}

it('names the price that two of four replicas see differently, and what that costs', async () => {
  const run = await runOf('ledger-two-browsers');
  expect(splitAt(run, 90)).toBeNull();
  expect(splitAt(run, run.length)).toMatchObject({
    accepted: [0, 1],
    refused: [2, 3],
    reason: 'not enough margin',
    cause: { kind: 'price', about: 'Q69', mine: 2_939_907_560n, theirs: 2_939_907_559n },
    moved: 29_399_000_000n,
    needed: 3,
  });
  // Nothing else that breaks raises an alarm before or after it.
  const alarms = run.recording.log.marks.flatMap(({ broken }) => broken?.property ?? []);
  expect(new Set(alarms)).toEqual(new Set(['state-root']));
  expect(run.frame(run.length).broken?.because).toContain('R2 and R3');
});

it('looks for the cause in the account that the command names', async () => {
  const run = await runOf('ledger-margin-by-order');
  expect(splitAt(run, run.length)).toMatchObject({
    cause: { kind: 'margin', about: '4' },
    moved: 40_000_000_000n,
  });
});

it('leaves the alarm about a wrong ledger that has enough votes', async () => {
  const run = await runOf('ledger-signature-unchecked');
  const { broken } = run.frame(29);
  expect(broken).toMatchObject({ property: 'ledger/authority', because: expect.stringContaining('R1') });
  expect(splitAt(run, run.length)).toMatchObject({ accepted: [1, 2, 3], refused: [0], cause: null });
});

it('is over when the outvoted replica has the ledger of the others', async () => {
  const run = await runOf('ledger-old-price');
  expect(splitAt(run, run.length)).toBeNull();
});

it('has the same main violation on the page and in the report, although the ledgers also differ', async () => {
  const { outcome } = await (await sandbox('ledger-old-price')).engine.outcome();
  const [main] = outcome.violations;
  expect(main.property).toBe('ledger/margin-kept');
  expect(await printResult(findScenario('ledger-old-price', known))).toContain(main.property);
});
