/** A replica that has been repaired still counts as faulty for safety, but no longer for liveness. */
import { describe, expect, it } from 'vitest';
import { faultStatus, livenessStatus, safetyStatus } from '../../src/app/guarantees/status.ts';
import { known } from '../../src/assembly/known.ts';
import { protocols } from '../../src/assembly/protocols.ts';
import { reportAsText } from '../../src/cli/run/format.ts';
import { faultySummary } from '../../src/core/text/fault-budget.ts';
import { explainRepaired } from '../../src/core/text/faults.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { runBatch } from '../../src/explore/swarm/swarm.ts';
import { goldenWords } from '../support/golden-words.ts';
import { logIds } from '../support/runs/budget.ts';
import { runSource, violatedVerdicts } from '../support/runs/lie-runs.ts';

const says = goldenWords();

const corrupt = (atMs, replica, more = {}) => ({ atMs, do: 'corrupt', replica, account: 1, ...more });
const restart = (atMs, replica, stop = 'crash') => [
  { atMs, do: stop, replica },
  { atMs: atMs + 10, do: 'recover', replica },
];
const read = (atMs) => ({ atMs, do: 'read', account: 1 });

function scenario(commands, more = {}) {
  const protocol = { id: 'pbft', replicas: 4 };
  const rest = { network: { delayMs: 10 }, workload: { count: 4 }, until: { quiet: true, ms: 120_000 } };
  return { version: 1, id: 'repaired', protocol, commands, ...rest, ...more };
}

function damageInTurn(replicas) {
  const commands = replicas.map((replica) => corrupt(replica * 500, replica));
  return scenario(commands, { workload: { count: 20, everyMs: 100 } });
}

describe('faults in turn', () => {
  it.each(logIds.filter((id) => protocols[id].cluster.model === 'byzantine'))(
    '%s survives two lost disks, although safety has lapsed',
    async (id) => {
      const commands = [...restart(500, 1, 'lose-disk'), ...restart(10_000, 2, 'lose-disk')];
      const more = { protocol: { id, replicas: 4 }, workload: { count: 28, clients: 1, everyMs: 750 } };
      const run = await runSource(scenario(commands, more));
      const lapsed = { broken: [{ kind: 'count', replicas: [1, 2] }], onlyByRepaired: true };
      expect(violatedVerdicts(run)).toEqual([]);
      expect(run.report).toMatchObject({
        clients: { accepted: 28 },
        faulty: [],
        tolerance: { repaired: [1, 2] },
        guarantees: { safety: lapsed, agreement: lapsed, liveness: { applies: true } },
      });
    },
  );

  it.each(logIds.filter((id) => protocols[id].cluster.model === 'crash'))(
    '%s is not safe after one damaged state',
    async (id) => {
      const row = { kind: 'deposit', account: 1, asset: 'USD', amount: '5' };
      const commands = [
        corrupt(20_000, 1),
        corrupt(20_000, 1, { delta: -1_000_000 }),
        { atMs: 20_100, do: 'submit', row },
      ];
      const { report } = await runSource(scenario(commands, { protocol: { id, replicas: 3 } }));
      expect(report.guarantees.safety.broken).toEqual([{ kind: 'damage', replicas: [1] }]);
      expect(report.guarantees.liveness.broken).toEqual([]);
    },
  );

  it.each([
    [[1], ['neutral', 'holds', 'holds']],
    [
      [1, 2],
      ['warning', 'warning', 'holds'],
    ],
  ])('the page and the report explain the count of %j once', async (replicas, states) => {
    const value = damageInTurn(replicas);
    const engine = createEngine();
    const { info } = await engine.open({ kind: 'json', value }, 'inline');
    const { frame } = await engine.move(0, { kind: 'time', target: 3_000_000 });
    const moment = { frame, info, verdicts: await engine.verdicts(frame.cursor) };
    expect(frame.faulty).toMatchObject({ now: [], repaired: replicas });
    expect([faultStatus, safetyStatus, livenessStatus].map((status) => status(moment).state)).toEqual(states);
    says(faultStatus(moment).text);
    says(faultySummary(frame.faulty));
    const text = reportAsText((await runSource(value)).report, 1).replace(/\s+/g, ' ');
    expect(text.split(explainRepaired(frame.faulty)[0])).toHaveLength(2);
  });

  it('excuse no violation in a swarm', async () => {
    const { report } = await runSource(damageInTurn([1, 2]));
    const verdicts = [{ property: 'state-root', kind: 'always', verdict: 'violated', event: 1 }];
    const batch = { protocol: 'pbft', everyFault: true, first: 0, last: 0 };
    const [outcome] = await runBatch(batch, { known, runScenario: async () => ({ ...report, verdicts }) });
    expect(outcome.violated).toHaveLength(1);
  });

  it('a former liar still counts', async () => {
    const commands = ['silent', 'honest'].map((as, at) => ({ atMs: 25 * at, do: 'behave', replica: 3, as }));
    const { report } = await runSource(scenario(commands));
    expect(report.faulty).toEqual([3]);
    says(report.tolerance.because);
  });
});

describe('damaged disks', () => {
  const runWith = (replicas, ...more) => {
    const damage = replicas.flatMap((id) => [corrupt(1000, id, { disk: true }), ...restart(1100, id)]);
    return runSource(scenario([...damage, ...more, read(2000)]));
  };
  const causesIn = ({ verdicts }) => verdicts.find(({ property }) => property === 'progress').stall.causes;

  it('are counted, and named as the cause of a stall', async () => {
    const replicas = [0, 1, 2, 3];
    const { report } = await runWith(replicas);
    expect([report.faulty, report.guarantees.liveness.applies]).toEqual([replicas, false]);
    expect(causesIn(report)).toEqual([{ kind: 'damaged', replicas, disk: true }]);
    expect(report.guarantees).toMatchObject({ safety: { applies: true }, agreement: { applies: true } });
  });

  it('share the blame with the crash of the last good replica', async () => {
    const { report } = await runWith([0, 1, 2], { atMs: 1000, do: 'crash', replica: 3 });
    expect(causesIn(report).map(({ kind }) => kind)).toEqual(['crashed', 'damaged']);
  });

  it('are all repaired from one good disk', async () => {
    const run = await runWith([0, 1, 2]);
    expect(violatedVerdicts(run)).toEqual([]);
    expect(run.report).toMatchObject({
      clients: { accepted: 5 },
      faulty: [],
      tolerance: { tolerated: true },
    });
  });
});

it('a client accepts the result that a repaired replica has corrected', async () => {
  const damage = [1, 2, 3].map((replica) => corrupt(1000, replica, { delta: replica * 1_000_000 }));
  const run = await runSource(scenario([...damage, read(1100), ...restart(2000, 1)]));
  expect([violatedVerdicts(run), run.report.clients.accepted]).toEqual([[], 5]);
});

it.each([125, 135, 145])('damage at %i ms outlasts a tentative execution', async (atMs) => {
  const protocol = { id: 'pbft', replicas: 4, options: { tentative: true } };
  const workload = { count: 3, everyMs: 100 };
  const { report } = await runSource(scenario([corrupt(atMs, 1)], { protocol, workload }));
  expect(report.replicas[1].stateRoot).not.toBe(report.replicas[0].stateRoot);
});

it.each(logIds)('%s counts the replica that executes first as repaired, but only if it is', async (id) => {
  const protocol = { id, replicas: 4, options: { checkpointInterval: 2 } };
  const before = await runSource(scenario([], { protocol, workload: { count: 1 } }));
  const first = before.events.find(({ applied }) => applied?.length > 0).replica;
  const atMs = Math.ceil(before.report.simulatedMs);
  const payment = { atMs, do: 'submit', row: { kind: 'deposit', account: 1, asset: 'USD', amount: '5' } };
  async function faultyAfter(delta) {
    const commands = [corrupt(atMs, first, { delta: 7 }), corrupt(atMs, first, { delta }), payment];
    return (await runSource(scenario(commands, { protocol, workload: { count: 1 } }))).report.faulty;
  }
  expect(await faultyAfter(-7)).toEqual([]);
  // A certified checkpoint repairs any state.
  if (!protocols[id].checkpoint) expect(await faultyAfter(-6)).toEqual([first]);
});

describe.each(logIds.filter((id) => ['simplex', 'tendermint', 'mysticeti'].includes(id)))('%s', (id) => {
  async function readAt(atMs) {
    const damage = (at, sign) => [0, 1].map((one) => corrupt(at, one, { delta: sign * (one + 1) }));
    const row = { kind: 'deposit', account: 2, asset: 'USD', amount: '5' };
    const commands = [
      { atMs: 0, do: 'crash', replica: 2 },
      ...damage(4000, 1),
      ...damage(6000, -1),
      { atMs: 6001, do: 'submit', row, client: 1 },
      { ...read(atMs), client: 0 },
    ];
    const more = { protocol: { id, replicas: 4 }, workload: { count: 2, clients: 2 } };
    return (await runSource(scenario(commands, more))).report;
  }

  it('blames a stall on the wrong replies that repaired replicas have stored', async () => {
    const { verdicts, probableMistake } = await readAt(4001);
    const { causes } = verdicts.find(({ property }) => property === 'progress').stall;
    expect(causes).toContainEqual({ kind: 'damaged', replicas: [0, 1], reply: true });
    expect(probableMistake).toBeUndefined();
    expect(await readAt(6002)).toMatchObject({ faulty: [2], clients: { accepted: 4 } });
  });
});

it('a conviction names the repair that caused it, unless the replica is a liar', async () => {
  async function convict(...lies) {
    const lost = { atMs: 0, do: 'drop-all', type: 'CHECKPOINT' };
    const protocol = { id: 'pbft', replicas: 4, options: { checkpointInterval: 2 } };
    const more = { protocol, workload: { count: 2 }, until: { ms: 3000, quiet: false } };
    const commands = [lost, corrupt(1, 2), ...lies, ...restart(1000, 2), { ...lost, atMs: 1000, do: 'lift' }];
    const { report } = await runSource(scenario(commands, more));
    return report.accused.map(({ replica, because }) => [replica, because.includes('repaired')]);
  }
  expect(await convict()).toEqual([[2, true]]);
  expect(await convict({ atMs: 900, do: 'behave', replica: 2, as: 'withhold', types: ['REPLY'] })).toEqual([
    [2, false],
  ]);
});
