/** A run resumes from the checkpoint of one that has other clients, and is then the same as a fresh run. */
import { expect, it } from 'vitest';
import { loadSession } from '../../../src/session/loading/load-session.ts';
import { PageRun } from '../../../src/session/run/page-run.ts';
import { good } from '../../support/pages.ts';

const row = { kind: 'deposit', account: 1, asset: 'USD', amount: '5' };
const payment = { atMs: 9_000, do: 'submit', client: 5, newClient: true, row };

async function play(session, from = null): Promise<PageRun> {
  const run = await PageRun.begin(session, null, from);
  if (from !== null) expect(run.length).toBeGreaterThan(0);
  await run.extend(() => run.assembly.engine.state.now > 9_500_000);
  return run;
}

it.each([
  { name: 'direct links', network: {} },
  { name: 'routes', network: { topology: { kind: 'ring' }, bandwidthMbps: 100 } },
])('adds and removes a client in a network with $name', async ({ network }) => {
  const value = {
    version: 1,
    id: 'own',
    protocol: { id: 'pbft', replicas: 4 },
    workload: { count: 30 },
    network,
  };
  const session = good(await loadSession({ kind: 'json', value }));
  const sessions = [session, { ...session, interventions: [payment] }];
  const fresh = await Promise.all(sessions.map((one) => play(one)));
  for (const [index, expected] of fresh.entries()) {
    const resumed = await play(sessions[index], { run: fresh[1 - index], cursor: 800 });
    expect(resumed.assembly.engine.traceHash).toBe(expected.assembly.engine.traceHash);
    for (const cursor of [10, expected.length]) expect(resumed.frame(cursor)).toEqual(expected.frame(cursor));
  }
});
