/** The verdicts, the lapsed guarantees and the causes of a stall tell the same story about a run. */
import { describe, expect, it } from 'vitest';
import { createEngine } from '../../src/engine/engine.ts';
import { good } from '../support/pages.ts';
import { change, crash, run } from '../support/runs/members.ts';

const scenario = (protocol, more = {}) => ({
  version: 1,
  id: 'account',
  seed: 5,
  protocol: { replicas: 4, ...protocol },
  workload: { count: 1 },
  until: { quiet: true, ms: 3000 },
  ...more,
});
const progressOf = ({ verdicts }) => verdicts.find(({ property }) => property === 'progress');
const causesOf = (report) => progressOf(report).stall.causes;
const star = (hub: number) => ({ topology: { kind: 'star', hub } });
const ring = (delayMs = 10) => ({ topology: { kind: 'ring' }, delayMs });
const recover = (atMs: number, replica: number) => ({ atMs, do: 'recover', replica });
const silence = (atMs: number, replica: number) => ({ atMs, do: 'behave', replica, as: 'silent' });
const cutBothWays = (a: number, b: number) => [
  { atMs: 0, do: 'cut', from: a, to: b },
  { atMs: 0, do: 'cut', from: b, to: a },
];

describe('who was connected', () => {
  const minersWith = async (network, commands) =>
    (await run(scenario({ id: 'nakamoto' }, { network, commands, until: { ms: 500 } }))).guarantees.safety;

  it.each(['crash', 'pause'])(
    'miners are split by a %s of their hub, even after its return',
    async (verb) => {
      const back = { atMs: 200, do: verb === 'crash' ? 'recover' : 'resume', replica: 0 };
      const { broken } = await minersWith(star(0), [{ atMs: 0, do: verb, replica: 0 }, back]);
      expect(broken).toEqual([{ kind: 'cut', replicas: [], relays: [0] }]);
    },
  );

  it.each([
    ['the crash of a leaf', star(0), [crash(0, 1)]],
    ['a rule that loses messages for a crashed miner', {}, [crash(0, 3), { atMs: 0, do: 'drop-all', to: 3 }]],
    ['one crash in a ring', ring(), [crash(0, 1)]],
    ['a cut that a ring routes around', ring(), cutBothWays(0, 1)],
    ['a cut of a link that the topology lacks', star(0), cutBothWays(1, 2)],
    [
      'a partition from a crashed miner',
      {},
      [crash(0, 3), { atMs: 0, do: 'partition', groups: [[0, 1, 2]] }],
    ],
  ])('miners are not split by %s', async (_, network, commands) => {
    expect((await minersWith(network, commands)).broken).toEqual([]);
  });

  it('a partition from a crashed miner counts once that miner is back', async () => {
    const commands = [crash(0, 3), { atMs: 0, do: 'partition', groups: [[0, 1, 2]] }, recover(100, 3)];
    expect((await minersWith({}, commands)).broken).toEqual([{ kind: 'cut', replicas: [] }]);
  });

  it('a stall behind a crashed hub names the hub, and no cut', async () => {
    const report = await run(scenario({ id: 'pbft' }, { network: star(3), commands: [crash(0, 3)] }));
    expect(causesOf(report)).toEqual([{ kind: 'crashed', replicas: [3] }]);
    expect(report.guarantees.liveness.broken).toEqual([{ kind: 'disconnected', replicas: [], relays: [3] }]);
  });

  it('a loss after GST names the hub too', async () => {
    const network = { ...star(3), gst: { atMs: 0, deltaMs: 100 } };
    const report = await run(scenario({ id: 'pbft' }, { network, commands: [crash(0, 3)] }));
    expect(report.guarantees.liveness.broken).toMatchObject([{ kind: 'after-gst', relays: [3] }]);
  });

  it('blames no relay where the stall comes from the links of the client', async () => {
    const all = [0, 1, 2, 3, 4, 5, 6];
    const commands = [crash(0, 1), crash(0, 3), ...all.map((to) => ({ atMs: 0, do: 'cut', from: 'c0', to }))];
    const report = await run(scenario({ id: 'raft', replicas: 7 }, { network: ring(), commands }));
    expect(report.guarantees.liveness.broken).toEqual([{ kind: 'disconnected', replicas: [] }]);
  });

  it('a partition that changes nothing does not hide GST', async () => {
    const network = { delayMs: 400, gst: { atMs: 100, deltaMs: 400 } };
    const commands = [{ atMs: 100, do: 'partition', groups: [[0, 1, 2, 3]] }];
    const report = await run(scenario({ id: 'pbft' }, { network, commands, until: { ms: 450 } }));
    expect(report.guarantees.liveness.broken).toEqual([]);
  });

  it('names a crash and a cut that split a ring only together', async () => {
    const commands = [crash(0, 0), ...cutBothWays(3, 4)];
    const report = await run(scenario({ id: 'pbft', replicas: 7 }, { network: ring(), commands }));
    expect(new Set(causesOf(report).map(({ kind }) => kind))).toEqual(new Set(['crashed', 'cut']));
  });

  it('names a crashed hub without a vote, but not a crashed leaf without one', async () => {
    const protocol = { id: 'tendermint', replicas: 6, weights: [1, 1, 1, 1, 0, 0] };
    const withDown = (...down) =>
      run(scenario(protocol, { network: star(4), commands: down.map((id) => crash(0, id)) }));
    expect(causesOf(await withDown(4))).toEqual([{ kind: 'crashed', replicas: [4] }]);
    const report = await withDown(0, 1, 5);
    expect(causesOf(report)).toEqual([{ kind: 'crashed', replicas: [0, 1] }]);
    expect(report.guarantees.liveness.broken).toEqual([{ kind: 'count', replicas: [0, 1] }]);
  });

  it('names the relay that lost the messages of a broadcast', async () => {
    const commands = [
      { atMs: 0, do: 'pause', replica: 3 },
      { atMs: 100, do: 'resume', replica: 3 },
    ];
    const report = await run(scenario({ id: 'bracha' }, { network: star(3), commands, workload: {} }));
    expect(report.guarantees.liveness.broken).toMatchObject([{ kind: 'lost-message', relays: [3] }]);
    const causes = report.verdicts.flatMap(({ stall }) => stall?.causes ?? []);
    expect(causes).toContainEqual(expect.objectContaining({ kind: 'dropped', relays: [3] }));
  });
});

it('names the generals that owe a decision and were down', async () => {
  const commands = [crash(1, 1), crash(1, 2), recover(50, 1), recover(50, 2)];
  const { verdicts } = await run(scenario({ id: 'generals' }, { commands, workload: {} }));
  const { stall } = verdicts.find(({ property }) => property === 'termination');
  expect(stall.causes).toEqual([{ kind: 'restarted', replicas: [1, 2] }]);
});

it('does not blame a leader for a quorum that is larger than the cluster', async () => {
  const report = await run(scenario({ id: 'paxos', options: { own: { acceptances: 5 } } }));
  expect(causesOf(report)).toEqual([]);
  expect(report.guarantees.liveness.broken).toEqual([{ kind: 'quorum-size', replicas: [] }]);
});

describe('who the members were', () => {
  const newMemberDown = scenario(
    { id: 'raft', replicas: 5, weights: [1, 1, 1, 0, 0] },
    {
      commands: [crash(0, 3), crash(900, 2), change(1000, { 3: 1 })],
      workload: { count: 5, everyMs: 500 },
    },
  );
  const formerMembersLie = scenario(
    { id: 'tendermint', replicas: 6, weights: [1, 1, 1, 1, 0, 0] },
    {
      commands: [change(0, { 0: 0, 1: 0, 4: 1, 5: 1 }), silence(1500, 0), silence(1500, 1)],
      workload: { count: 8, everyMs: 300 },
    },
  );

  it('liveness counts the members of a change that Raft has not committed', async () => {
    const report = await run(newMemberDown);
    expect(causesOf(report)).toEqual([{ kind: 'crashed', replicas: [2, 3] }]);
    expect(report.guarantees.liveness).toMatchObject({
      faulty: 1,
      members: { are: 'new', total: 4, quorum: 3 },
      broken: [{ kind: 'count', replicas: [2, 3] }],
    });
  });

  it('former members that lie cost safety, but not liveness', async () => {
    const { safety, liveness } = (await run(formerMembersLie)).guarantees;
    expect(safety).toMatchObject({
      members: { are: 'former' },
      broken: [{ kind: 'count', replicas: [0, 1] }],
    });
    expect(liveness.applies).toBe(true);
    expect(liveness.members).toBeUndefined();
  });

  it.each([newMemberDown, formerMembersLie, scenario({ id: 'simplex' }, { network: ring(150) })])(
    'the page tells what the report does',
    async (value) => {
      const report = await run(value);
      const engine = createEngine();
      await engine.open({ kind: 'json', value }, 'inline');
      const { frame } = good(await engine.move(0, { kind: 'event', target: report.events }));
      for (const name of ['safety', 'liveness'])
        expect(report.guarantees[name]).toMatchObject(frame.faulty[name]);
    },
  );

  it('blames a client that knows only former members, and not the network', async () => {
    const row = { kind: 'deposit', account: 1, asset: 'USD', amount: '5' };
    const commands = [
      change(0, { 0: 0, 1: 0, 2: 0, 3: 0, 4: 1, 5: 1, 6: 1, 7: 1 }),
      ...[0, 1, 2, 3].map((id) => crash(1000, id)),
      { atMs: 1500, do: 'submit', client: 1, newClient: true, row },
    ];
    const protocol = { id: 'tendermint', replicas: 8, weights: [1, 1, 1, 1, 0, 0, 0, 0] };
    const report = await run(scenario(protocol, { commands, workload: { count: 4 } }));
    expect(causesOf(report)).toContainEqual({ kind: 'old-members', client: 'c1', replicas: [0, 1, 2, 3] });
    expect(report.guarantees.liveness.broken).toEqual([{ kind: 'old-members', replicas: [] }]);
  });
});

describe('timeouts', () => {
  const raftWith = (electionMs, ms: number) =>
    run(
      scenario(
        { id: 'raft', replicas: 3, options: { own: { electionMs } } },
        { network: { delayMs: 10 }, until: { quiet: true, ms } },
      ),
    );

  it.each([1000, 40_000])('equal ones are the cause of a stall after %i ms, and not chance', async (ms) => {
    const report = await raftWith([300, 300, 300], ms);
    const tie = { kind: 'equal-timeouts', replicas: [0, 1, 2] };
    expect([causesOf(report), report.guarantees.liveness.broken]).toEqual([[tie], [tie]]);
  });

  it('a range that is much narrower than a delay is no better', async () => {
    const report = await raftWith({ min: 300, max: 300.01 }, 40_000);
    expect(causesOf(report)).toEqual([{ kind: 'equal-timeouts', replicas: [0, 1, 2] }]);
  });

  it('two equal ones stall an election that the other votes cannot decide', async () => {
    const protocol = { id: 'raft', options: { own: { electionMs: [300, 300, 600, 600] } } };
    const report = await run(scenario(protocol, { network: { delayMs: 10 }, commands: [crash(0, 3)] }));
    expect(causesOf(report)).toContainEqual({ kind: 'equal-timeouts', replicas: [0, 1] });
  });

  it('equal ones are not blamed after a leader has crashed, because they may be out of step', async () => {
    const protocol = { id: 'raft', replicas: 3, options: { own: { electionMs: [200, 300, 300] } } };
    const more = { commands: [crash(1000, 0)], workload: { count: 2, everyMs: 1000 }, until: { ms: 2000 } };
    const report = await run(scenario(protocol, { ...more, network: { delayMs: 10 } }));
    expect([progressOf(report).verdict, report.guarantees.liveness.applies]).toEqual(['pending', true]);
  });

  it('a rule that makes one sender too slow for them is named', async () => {
    const commands = [{ atMs: 0, do: 'delay-all', type: 'ATTEST', from: 1, byMs: 389 }];
    const report = await run(scenario({ id: 'gasper' }, { commands, until: { ms: 1500 } }));
    expect(causesOf(report).map(({ kind }) => kind)).toEqual(['rule', 'slow']);
  });

  it('exact ones that differ break no assumption, and leave nothing to chance', async () => {
    expect((await raftWith([300, 400, 500], 3000)).guarantees.liveness.applies).toBe(true);
    expect(causesOf(await raftWith([300, 400, 500], 305))).toEqual([]);
    expect(causesOf(await raftWith({ min: 300, max: 600 }, 250))).toMatchObject([{ kind: 'chance' }]);
  });
});

describe('a limit of the judge', () => {
  const slowTendermint = (own = {}) =>
    run(
      scenario({ id: 'tendermint', options: { own } }, { network: { delayMs: 2000 }, until: { ms: 9000 } }),
    );

  it('breaks no assumption of timeouts that grow', async () => {
    const report = await slowTendermint();
    expect([progressOf(report).verdict, causesOf(report)]).toEqual(['pending', []]);
    expect(report.guarantees.liveness.applies).toBe(true);
  });

  it('does not hide queues that overflow behind a rule that only delays', async () => {
    const commands = [{ atMs: 0, do: 'delay-all', type: 'PROPOSAL', byMs: 543 }];
    const more = { network: { bandwidthMbps: 0.002 }, commands, until: { ms: 20_000 } };
    const report = await run(scenario({ id: 'tendermint' }, more));
    expect(causesOf(report)).toContainEqual({ kind: 'full-queue' });
    expect(report.guarantees.liveness.applies).toBe(false);
  });

  it('is told apart from timeouts that stay too short', async () => {
    const report = await slowTendermint({ timeoutDeltaMs: 0 });
    expect(causesOf(report)).toEqual([{ kind: 'slow', delay: 2_000_000 }]);
    expect(report.guarantees.liveness.broken).toEqual([{ kind: 'timeouts', replicas: [] }]);
  });

  it('breaks no assumption of miners with a liar among them', async () => {
    const report = await run(scenario({ id: 'nakamoto' }, { commands: [silence(0, 3)], until: { ms: 500 } }));
    expect(report.guarantees.liveness.applies).toBe(true);
    expect(progressOf(report).because).not.toMatch(/not guaranteed|No cause/);
  });

  it('is not added to the delay that a reason names', async () => {
    const report = await run(scenario({ id: 'simplex' }, { network: ring(150) }));
    expect(causesOf(report)).toEqual([{ kind: 'slow', delay: 300_000 }]);
  });

  it('does not make a route too slow that just fits the timeouts', async () => {
    const protocol = { id: 'simplex', options: { own: { deltaMs: 100 } } };
    const applies = async (delayMs: number) =>
      (await run(scenario(protocol, { network: ring(delayMs) }))).guarantees.liveness.applies;
    expect([await applies(50), await applies(51)]).toEqual([true, false]);
  });

  it('does not take the first slow message of a run for a broken link', async () => {
    for (const ms of [1, 10, 20, 30]) {
      const report = await run(scenario({ id: 'pbft' }, { network: ring(), until: { ms } }));
      expect(report.guarantees.liveness.broken).toEqual([]);
    }
  });
});
