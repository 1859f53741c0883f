/** The adversary of `swarm --deep` makes its moves, finds planted bugs, and saves runs that fail again. */
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { parseFile } from '../../../src/core/scenario/parse.ts';
import { printFile, validateScenario } from '../../../src/core/scenario/validate.ts';
import { runDeepBatch } from '../../../src/explore/deep/batch.ts';
import { limits } from '../../../src/explore/deep/limits.ts';
import { runDeep } from '../../../src/explore/deep/run.ts';
import { shrink } from '../../../src/explore/deep/shrink.ts';
import { toScenario } from '../../../src/explore/minimise/candidates/case.ts';
import { listSeeds, protocolIds } from '../../support/runs/budget.ts';
import { run } from '../../support/runs/pinned.ts';

const focus = 'decisions';

async function findRun(protocol, isWanted, bugs = [], firstSeed = 1) {
  for (const seed of listSeeds(500, firstSeed)) {
    const played = await runDeep(protocol, seed, { bugs, focus });
    if (isWanted(played)) return { ...played, seed };
  }
  throw new Error('expected such a run within 500 seeds, found none');
}

const named = ({ commands }, name) => commands.filter((command) => command.do === name);

describe('the runs of PBFT', () => {
  const runs = [];
  beforeAll(async () => {
    for (const seed of listSeeds(150, 1)) runs.push(await runDeep('pbft', seed, { focus }));
  }, 300_000);

  it.each([
    ['a window of one slot', ({ scenario }) => scenario.protocol.options.windowSlots === 1],
    ['a small quota', ({ scenario }) => scenario.protocol.options.quota === 2],
    ['a distant replica', ({ scenario }) => scenario.network.links.length > 0],
    ['clients that never pause', ({ scenario }) => scenario.workload.count > 1_000],
    ['a lost disk', (played) => named(played, 'lose-disk').length > 0],
    ['damage', (played) => named(played, 'corrupt').length > 0],
    ['a liar that chooses what to send', (played) => named(played, 'deliver').length > 0],
    ['a distant view', (played) => named(played, 'say').some(({ content }) => content.view > 1_000_000)],
    [
      'a lie after the network has healed',
      (played) => named(played, 'say').at(-1)?.atMs > named(played, 'heal').at(-1)?.atMs,
    ],
  ])('include %s', (_name, isWanted) => {
    expect(runs.some(isWanted)).toBe(true);
  });

  it('end with three honest replicas of four, which have answered and caught up', () => {
    const plain = runs
      .filter(({ scenario }) => scenario.protocol.replicas === 4 && scenario.workload.count < 1_000)
      .filter((played) => new Set(named(played, 'behave').map(({ replica }) => replica)).size <= 1)
      .filter((played) => named(played, 'corrupt').length + named(played, 'lose-disk').length === 0);
    expect(plain.length).toBeGreaterThan(runs.length / 2);
    for (const { report } of plain) {
      const up = report.replicas.filter(({ status, behaviour }) => status === 'up' && behaviour === 'honest');
      expect(up, report.scenario).toHaveLength(3);
      expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    }
  });

  it('are valid scenarios that repeat themselves without the adversary', async () => {
    const withPayments = runs.filter((played) => named(played, 'submit').length > 1);
    expect(withPayments).not.toEqual([]);
    for (const played of [...runs.slice(0, 15), ...withPayments]) {
      const { events, replicas, commits } = played.report;
      const scenario = validateScenario(toScenario(played), known);
      expect(scenario.problem).toBeUndefined();
      expect(await run(scenario.value)).toMatchObject({ events, replicas, commits });
    }
  });
});

it.each(protocolIds.filter((id) => known.protocols[id].cluster.members))('%s changes members', async (id) => {
  const played = await findRun(id, ({ report }) => report.members?.length > 1);
  expect(validateScenario(toScenario(played), known).problem).toBeUndefined();
});

it.each([
  ['nobody-joins', /^progress$/],
  ['stable-alone', /^pbft\/|^catch-up$|^progress$/],
  // The evidence nearly always finds this one before the model does.
  ['empty-prepared-set', /^model\//, 980],
])('finds the bug %s by %s, and is silent without it', async (bug, property, firstSeed = 1) => {
  const { seed } = await findRun('pbft', ({ failure }) => property.test(failure?.property), [bug], firstSeed);
  expect((await runDeep('pbft', seed, { focus })).failure).toBeNull();
});

it('does not count a run as recovered while a request waits', async () => {
  const { ending, failure, report } = await runDeep('pbft', 164, { focus });
  expect(report.clients.accepted).toBeLessThan(report.clients.submitted);
  expect({ ending, failure }).toEqual({ ending: 'cut-short', failure: null });
});

it('excuses a stall while two of four states are damaged', async () => {
  const [outcome] = await runDeepBatch({ protocol: 'pbft', focus, first: 501_246, last: 501_246 });
  expect(outcome).toMatchObject({ isStalled: false, isExcused: true, lapsed: { liveness: ['count'] } });
  expect(outcome.events).toBeGreaterThan(30_000);
});

it('shrinks a failure to a session that violates the same verdict within the assumptions', async () => {
  const isLong = ({ failure, commands }) => failure?.property === 'certificates' && commands.length > 8;
  const played = await findRun('pbft', isLong, ['short-commit-quorum']);
  const file = await shrink(played, 15_000);
  const { scenario, commands } = file.session;
  expect(parseFile(printFile(file), known).ok).toBe(true);
  expect(commands.length).toBeLessThan(played.commands.length);
  const { verdicts, guarantees } = await run({ ...scenario, commands });
  expect(verdicts.find(({ property }) => property === played.failure.property).verdict).toBe('violated');
  expect(guarantees.agreement.applies).toBe(true);
});

it('shrinks a stall to a session that stalls with the bug, and only with it', async () => {
  const { waitEvents } = limits;
  onTestFinished(() => Object.assign(limits, { waitEvents }));
  limits.waitEvents = 2_000;
  const isStalled = ({ ending, failure, report }) =>
    ending === 'stalled' && !failure && report.guarantees.liveness.applies && report.commits.length === 0;
  const played = await findRun('pbft', isStalled, ['nobody-joins']);
  const { scenario, commands } = (await shrink(played, 60_000)).session;
  expect(commands.length).toBeLessThan(played.commands.length);
  const stalled = await run({ ...scenario, commands });
  const mended = await run({ ...scenario, commands, protocol: { ...scenario.protocol, bugs: [] } });
  expect(stalled.guarantees.liveness.applies).toBe(true);
  expect(stalled.clients.accepted).toBeLessThan(mended.clients.accepted);
});
