/**
 * What a client accepts is compared with the decided log, even if every replica claims the same wrong result.
 */

import { describe, expect, it } from 'vitest';
import { assembleAgain } from '../../src/assembly/assemble.ts';
import { reportSoFar } from '../../src/assembly/run.ts';
import { createLedger } from '../../src/core/ledger/application.ts';
import { createVerifier } from '../../src/core/ledger/keys.ts';
import { drive } from '../../src/core/run/drive.ts';
import { withMembers } from '../../src/core/run/with-members.ts';
import { withReads } from '../../src/core/run/with-reads.ts';
import { oneTransfer } from '../../src/core/scenario/planted.ts';
import { stateAfter } from '../../src/core/sim/world/reference-log.ts';
import { monitorAt } from '../../src/session/verdicts/verdicts-at.ts';
import { a, b, begun } from '../support/bad-traces/shared.ts';
import { pageSession, runTo, scenarioFrom } from '../support/pages.ts';
import { logIds } from '../support/runs/budget.ts';
import { quickOptions, runSession } from '../support/runs/sessions.ts';

const corrupt = (replica, atMs = 1) => ({ atMs, do: 'corrupt', replica, account: 1, delta: '1000000000' });
const corruptAll = [0, 1, 2, 3].map((replica) => corrupt(replica));
const read = { atMs: 2, do: 'read', account: 1 };
const row = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '500' };
const overdraft = { atMs: 2, do: 'submit', row };
const noLoad = { ...oneTransfer, commands: [], count: 0 };

function session(id, commands, options = {}, more = {}) {
  const own = quickOptions[id];
  const protocol = { id, replicas: 4, options: { ...(own && { own }), ...options } };
  return { scenario: scenarioFrom({ protocol, workload: noLoad, commands, ...more }), commands: [] };
}

async function violations(given) {
  const { verdicts } = reportSoFar((await runSession(given)).assembly);
  const violated = verdicts.filter(({ verdict }) => verdict === 'violated');
  return Object.fromEntries(violated.map(({ property, because }) => [property, because]));
}

describe.each(logIds)('%s', (id) => {
  it.each([
    ['read', read, /1,100 USD.* 100 USD/],
    ['payment', overdraft, /500 USD.*not enough balance/],
  ])('notices the wrong result of a %s when all replicas are corrupted alike', async (_, command, reason) => {
    const found = await violations(session(id, [...corruptAll, command]));
    expect(found['client-sound']).toMatch(reason);
  });

  it('runs the same without the cache of executions, and reports the log', async () => {
    const commands = [
      overdraft,
      read,
      { atMs: 90, do: 'crash', replica: 3 },
      { atMs: 400, do: 'recover', replica: 3 },
    ];
    const given = session(id, commands, {}, { workload: oneTransfer });
    const { assembly } = await runSession(given);
    const ledger = createLedger(assembly.plan.genesis, createVerifier(assembly.authenticator));
    const application = withReads(withMembers(ledger));
    const uncached = assembleAgain({ ...assembly, application }, given.scenario.commands, () => {});
    await drive(uncached.engine, uncached.host, () => true);
    const report = reportSoFar(assembly);
    expect(reportSoFar(uncached)).toEqual(report);
    expect(report).toMatchObject({ endedBecause: 'quiet', clients: { accepted: 3, rejected: 1 } });
    expect(report.logs[0].entries.flatMap(({ requests }) => requests).join()).toMatch(/25 USD.*500 USD/);
  });
});

it('notices a wrong tentative result although nothing is ever committed', async () => {
  const commands = [{ atMs: 0, do: 'drop-all', type: 'COMMIT' }, ...corruptAll, overdraft];
  expect(await violations(session('pbft', commands, { tentative: true }))).toHaveProperty('client-sound');
});

it('does not believe a corrupted state that was certified and transferred', async () => {
  const payments = Array.from({ length: 6 }, () => ({
    ...overdraft,
    row: { ...row, account: 2, to: 3, amount: '900' },
  }));
  const commands = [
    ...corruptAll.slice(0, 3),
    { atMs: 1, do: 'crash', replica: 3 },
    ...payments,
    { atMs: 1000, do: 'recover', replica: 3 },
    { ...read, atMs: 3000 },
  ];
  const given = session('pbft', commands, { checkpointInterval: 2 }, { until: { violated: 'client-sound' } });
  const { assembly, events } = await runSession(given);
  const { monitor } = assembly.engine.state;
  expect(
    events.some(({ applied }) => applied?.some(({ cause, slot }) => cause === 'restore' && slot > 0)),
  ).toBe(true);
  expect(monitor.violationOf('client-sound').because).toMatch(/1,100 USD.* 100 USD/);
  const state = stateAfter(assembly.application, monitor.world.decidedLog(3));
  expect(assembly.application.balance(state, { account: 1 })).toBe('100 USD');
});

it('gives the same verdict when the page steps back, also after it has dropped old states', async () => {
  const later = Array.from({ length: 20 }, () => overdraft);
  const run = await runTo(pageSession(session('pbft', [...corruptAll, read, ...later])), 900);
  const { monitor } = run.assembly.engine.state;
  const verdict = monitor.violationOf('client-sound');
  expect(monitorAt(run, verdict.event).violationOf('client-sound')).toBeNull();
  expect(monitorAt(run, verdict.event + 1).violationOf('client-sound')).toEqual(verdict);
  let entry = monitor.world.decidedLog(0);
  while (entry.slot > 3) entry = entry.previous;
  const { application } = run.assembly;
  expect(entry.state).toBeNull();
  expect(application.root(stateAfter(application, entry))).toBe(entry.root);
});

it('after a fork, a result must follow from both logs', () => {
  const trace = begun().decide(1, 1, a).decide(2, 1, b).decide(2, 2, a).accept(a);
  expect(trace.verdict('client-sound')).toMatchObject({ verdict: 'violated', replicas: [2] });
});

it('a client that accepts the true result is right, whatever another replica claims', () => {
  const trace = begun().decide(1, 1, a).decide(2, 1, a, { receipt: '0c' }).accept(a);
  expect(trace.verdict('client-sound').verdict).toBe('holds');
});
