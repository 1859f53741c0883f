/** Whole runs of Streamlet: queues, lost disks, damaged states, and liars that work together. */

import { describe, expect, it } from 'vitest';
import {
  behave,
  type LieRun,
  lieRun,
  runSource,
  violatedVerdicts,
} from '../../../../../test/support/runs/lie-runs.ts';
import { protocols } from '../../../../assembly/protocols.ts';
import type { Manifest } from '../../../../core/kernel/protocol.ts';
import { payments } from '../../../../core/scenario/planted.ts';
import { formatText } from '../../../../core/text/fill.ts';

const delayMs = { min: 10, max: 10 };

it('a queue that is served all the time, one request in a block, breaks no promise', async () => {
  const accounts = Array.from({ length: 70 }, (_, index) => index + 1);
  const payment = { kind: 'transfer', to: 99, asset: 'USD', amount: '1' };
  const run = await runSource({
    version: 1,
    id: 'queue',
    protocol: { id: 'streamlet', replicas: 4, options: { own: { batch: 1 } } },
    network: { delayMs: { min: 10, max: 10 } },
    workload: {
      source: 'inline',
      clients: accounts.length,
      commands: accounts.map((account) => ({ ...payment, account })),
    },
  });
  expect(run.report.clients.accepted).toBe(accounts.length);
  expect(violatedVerdicts(run)).toEqual([]);
});

it('a request that reaches one replica is executed by all', async () => {
  const commands = [0, 1, 2].map((to) => ({ atMs: 0, do: 'cut', from: 'c0', to }));
  const rest = { network: { delayMs: 10 }, workload: payments(1), commands, until: { ms: 3000 } };
  const { report } = await runSource({
    version: 1,
    id: 'one',
    protocol: { id: 'streamlet', replicas: 4 },
    ...rest,
  });
  expect(report.commits[0]?.replicas).toEqual([0, 1, 2, 3]);
});

/** The fork of two colluders in Streamlet, after R2 lost its disk at the very beginning. */
const forkAfterLoss = {
  version: 1,
  id: 'fork-after-loss',
  protocol: { id: 'streamlet', replicas: 4, options: { own: { epochMs: 40 } } },
  network: { delayMs, links: [0, 2].map((from) => ({ from, to: 2 - from, cut: true })) },
  workload: { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 12 },
  commands: [
    { do: 'lose-disk', replica: 2 },
    { do: 'recover', replica: 2 },
    behave(1, 'collude', { with: [3], a: [0], b: [2] }),
    behave(3, 'collude', { with: [1], a: [0], b: [2] }),
  ].map((command) => ({ atMs: 0, ...command })),
  until: { quiet: true, ms: 5000, violated: 'agreement' },
};

it('a fork is seen where one side has lost its disk, in a protocol without checkpoints', async () => {
  const { report } = await runSource(forkAfterLoss);
  const agreement = report.verdicts.find(({ property }) => property === 'agreement');
  expect(agreement).toMatchObject({ verdict: 'violated', replicas: expect.arrayContaining([0, 2]) });
  expect(report.verdicts.find(({ property }) => property === 'evidence')?.verdict).toBe('holds');
});

describe('a damaged state', () => {
  const damage = { atMs: 500, do: 'corrupt', replica: 2 };
  const restart = ['crash', 'recover'].map((what, after) => ({ atMs: 700 + after, do: what, replica: 2 }));

  it.each([
    ['stays', [damage], [2]],
    ['is made anew by a restart', [damage, ...restart], []],
  ])('%s, and counts so long', async (_, commands, faulty) => {
    const workload = { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 40 };
    const protocol = { id: 'streamlet', replicas: 4 };
    const run = await runSource({
      version: 1,
      id: 'damage',
      protocol,
      network: { delayMs },
      workload,
      commands,
    });
    expect(violatedVerdicts(run)).toEqual([]);
    expect(run.report.faulty).toEqual(faulty);
    const roots = new Set(run.report.replicas.map(({ stateRoot }) => stateRoot));
    expect(roots.size).toBe(1 + faulty.length);
  });
});

describe('collude', () => {
  const plot = () =>
    lieRun(
      [1, 3].map((replica) => behave(replica, 'collude', { with: [4 - replica], a: [0], b: [2] })),
      { protocol: 'streamlet' },
    );
  const broken = (run: LieRun) => violatedVerdicts(run).map((text) => text.slice(0, text.indexOf(':')));
  it('second copies talk in asides, to fellows alone', async () => {
    const run = await plot();
    const asides = run.sent.filter(({ message }) => message.type === 'ASIDE');
    expect(asides.length).toBeGreaterThan(20);
    expect(asides.filter(({ from, to }) => from === to || ![1, 3].includes(Number(to)))).toEqual([]);
  });
  it('an aside is called by its name and by what it says, not malformed', async () => {
    const run = await plot();
    const { summary } = protocols.streamlet as Manifest;
    const told = run.sent.flatMap(({ message }) => (message.type === 'ASIDE' ? [summary(message)] : []));
    const texts = told.map(({ text }) => formatText(text));
    expect(texts).toContainEqual(expect.stringMatching(/^ASIDE.*VOTE epoch \d/));
    expect(texts.filter((text) => /malformed/.test(text))).toEqual([]);
    expect(told.filter(({ type }) => type !== 'ASIDE')).toEqual([]);
    expect(summary({ type: 'ASIDE' }).text).toBe('malformed ASIDE');
    const styleIn = (id: string) => protocols[id]?.messages.find(({ type }) => type === 'ASIDE');
    expect(styleIn('streamlet')).toMatchObject({ shape: 'bar', hue: 'neutral', hollow: true });
    expect(styleIn('pbft')).toBeUndefined();
  });
  it('sides that hear each other are told of both chains: no fork', async () => {
    expect(broken(await plot())).not.toContain('agreement');
  });
});
