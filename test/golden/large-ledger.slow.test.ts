/** From edition 5 on, the trace hash covers only the root of a large ledger. Earlier ones keep theirs. */
import { expect, it } from 'vitest';
import { assemble } from '../../src/assembly/assemble.ts';
import { catalogueIds, findScenario } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { loaded } from '../../src/assembly/loaded.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { workloadRows } from '../../src/assembly/workload.ts';
import { type Cli, inProject } from '../../src/cli/cli.ts';
import { dispatch } from '../../src/cli/dispatch.ts';
import { createSimulated } from '../../src/core/kernel/crypto/authenticator.ts';
import { modulesFor } from '../../src/core/ledger/modules.ts';
import { genesisForWorkload, hasLargeLedger } from '../../src/core/run/workload.ts';
import { accept } from '../../src/core/scenario/problem.ts';
import type { Scenario } from '../../src/core/scenario/types.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { good } from '../support/pages.ts';
import { balances, deposits, sizedRun } from '../support/runs/growth.ts';

/** What release 0.3.0 printed, by the number of opening balances. The workload adds a few records. */
const released = {
  980: '2aadf67acff665db290b33e717b7ba6410242ee9ff78c99c1114f69035b70025',
  1000: '77a72eedc93399e67366408a72d64f1bf826913ceb135b48f4b7fdfbe428d252',
};

const withAccounts = (count: number) =>
  sizedRun('pbft', { workload: { count: 12, opening: balances(count) } });
const large = withAccounts(1_000);

function sessionOf(edition: number | undefined): object {
  return { version: 1, session: { scenario: large.scenario, commands: [], ...(edition && { edition }) } };
}

async function printedHash(file: object): Promise<string> {
  let out = '';
  const cli = {
    ...inProject,
    known,
    runScenario,
    readText: () => accept(JSON.stringify(file)),
    out: (text: string) => (out += text),
    err: () => undefined,
    now: () => 0,
  };
  await dispatch(cli as unknown as Cli, ['run', 'large.json', '--json']);
  return JSON.parse(out).traceHash;
}

it('a small ledger keeps its hash, and a large one changes nothing but its hash', async () => {
  const small = withAccounts(980);
  expect((await runScenario(small.scenario, small.rows)).traceHash).toBe(released[980]);
  const today = await runScenario(large.scenario, large.rows);
  expect(today.traceHash).not.toBe(released[1000]);
  const earlier = await runScenario(large.scenario, large.rows, { hashesWholeLedger: true });
  expect(earlier).toEqual({ ...today, traceHash: released[1000] });
});

it('deposits count as records too', async () => {
  const { scenario, rows } = sizedRun('pbft', { workload: { commands: deposits(500) } });
  const { plan } = await assemble({ scenario, rows, seed: 1, commands: [], openEnded: false });
  expect(plan.largeLedger).toBe('root');
});

it('no scenario of the catalogue has a large ledger of payments', () => {
  const authenticator = createSimulated(1);
  const changed = catalogueIds.filter((id) => {
    const scenario = findScenario(id, known) as Scenario;
    const rows = good(workloadRows(scenario, null)).value;
    if (modulesFor(loaded.ledgerModules, rows).length > 0) return false;
    return hasLargeLedger(genesisForWorkload(authenticator, rows, scenario.workload.opening, []), rows);
  });
  expect(changed).toEqual([]);
});

it.each([undefined, 4, 5])(
  'the command line runs a session of edition %s by that edition',
  async (edition) => {
    expect((await printedHash(sessionOf(edition))) === released[1000]).toBe(edition !== 5);
  },
);

async function openOnPage(value: object) {
  const engine = createEngine();
  good(await engine.open({ kind: 'json', value }, 'inline', 300));
  return engine;
}

it('the page keeps the released hash until an act moves the session to the current edition', async () => {
  const [old, current] = [await openOnPage(sessionOf(4)), await openOnPage(sessionOf(5))];
  const { events } = await runScenario(large.scenario, large.rows);
  const whole = createEngine();
  good(await whole.open({ kind: 'json', value: sessionOf(4) }, 'inline', events));
  expect(await whole.traceHash(events)).toBe(released[1000]);
  expect(await old.traceHash(300)).not.toBe(await current.traceHash(300));
  for (const engine of [old, current]) good(await engine.intervene(300, { do: 'crash', replica: 3 }));
  expect(await old.traceHash(300)).toBe(await current.traceHash(300));
});
