/**
 * Where replicas run makes no difference: inline, asked one by one in any order, or each in a thread of its
 * own that gets copies of everything, every session has one trace hash.
 */
import { describe, expect, it } from 'vitest';
import type { Assembly } from '../../../src/assembly/assemble.ts';
import { createHostParts } from '../../../src/assembly/parts-of.ts';
import { PairedHost } from '../../../src/core/run/paired-host.ts';
import { ReplicaProcess } from '../../../src/core/run/replica-process.ts';
import { WorkerHost } from '../../../src/core/run/worker-host.ts';
import type { Host } from '../../../src/core/sim/host.ts';
import pinned from '../../golden/trace-hashes.json' with { type: 'json' };
import { deepFreeze } from '../../support/deep-freeze.ts';
import { sessionCases } from '../../support/runs/budget.ts';
import { scrambleHost, threads } from '../../support/runs/hosts.ts';
import { catalogueSessions, drawSession, runSession, type Session } from '../../support/runs/sessions.ts';
import { everyNth } from '../../support/suite.ts';
import { drawnToy, finish, type ToyRun, toyPlan, toyProcess, toyRun } from '../../support/toy/toy-run.ts';

/** Every kind of host, as a function of one inline host and of what a thread is to build. */
const hosts: readonly (readonly [
  string,
  (run: Pick<Assembly, 'plan' | 'host'>, processOf: ProcessOf) => Promise<Host>,
])[] = [
  ['inline again', async ({ host }) => host],
  ['in any order', async ({ host }) => scrambleHost(host, 1)],
  [
    'in threads',
    async ({ plan, host }, processOf) => {
      const workers = new WorkerHost(threads(processOf).start);
      await workers.load(plan, host.mark());
      return new PairedHost(host, workers);
    },
  ],
];

/** Whoever changes an input or a state of this host throws. */
function frozen(host: Assembly['host']): Host {
  return {
    step(requests) {
      const results = host.step(deepFreeze(requests));
      for (const { replica } of requests) deepFreeze(host.memory(replica));
      return deepFreeze(results);
    },
    control: (control) => host.control(deepFreeze(control)),
    close: () => host.close(),
  };
}

type ProcessOf = Parameters<typeof threads>[0];

/** What replica.worker.ts builds. */
function processOfPlan({ authenticator }: Assembly): ProcessOf {
  return async (plan, self) => new ReplicaProcess(await createHostParts(plan, authenticator), self);
}

async function expectOneHash(session: Session, others = hosts, known?: string): Promise<void> {
  const expected = known ?? (await runSession(session)).traceHash;
  for (const [name, make] of others) {
    const { traceHash } = await runSession(session, (assembly) => make(assembly, processOfPlan(assembly)));
    expect(traceHash, name).toBe(expected);
  }
}

describe('one session, one trace hash on every host', () => {
  // The scenarios take turns on the kinds of hosts, and the test of their pinned hashes has the inline turn.
  const turns = catalogueSessions.map(
    (session, i) => [session.scenario.id, session, i % hosts.length] as const,
  );
  it.each(
    everyNth(
      turns.filter(([, , turn]) => turn > 0),
      5,
    ),
  )(
    '%s',
    async (id, session, turn) => {
      await expectOneHash(session, hosts.slice(turn, turn + 1), pinned[id]);
    },
    // A planted bug that never ends its view changes has fifteen thousand events, on every host.
    120_000,
  );

  it.each(sessionCases)(
    'drawn session of %s, seed %i, also with inputs and states frozen',
    async (protocol, seed) => {
      await expectOneHash(await drawSession(seed, protocol), [
        ...hosts,
        ['frozen', async ({ host }) => frozen(host)],
      ]);
    },
  );

  it.each(everyNth([0, 1, 2, 3, 4, 5], 3))('drawn session %i of the toy protocol', async (seed) => {
    const plan = toyPlan(drawnToy(seed));
    const { engine } = await finish(toyRun(plan));
    for (const [name, make] of hosts) {
      const run: ToyRun = toyRun(plan);
      await finish(run, await make(run, toyProcess));
      expect(run.engine.traceHash, name).toBe(engine.traceHash);
    }
  });

  it('with real signatures', async () => {
    const [first] = catalogueSessions as [Session];
    const { protocol } = first.scenario;
    const options = { ...protocol.options, authenticator: 'ed25519' as const };
    await expectOneHash({ ...first, scenario: { ...first.scenario, protocol: { ...protocol, options } } });
  });
});
