/** A run's report for people: why the ledger refused requests, and how often for each reason. */
import { describe, expect, it } from 'vitest';
import { findSource } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { reportAsJson, reportAsText } from '../../src/cli/run/format.ts';
import { runSource } from '../support/runs/lie-runs.ts';

const payment = { kind: 'transfer', account: 1, to: 2, asset: 'USD' } as const;
const source = {
  version: 1,
  id: 'refused',
  protocol: { id: 'pbft', replicas: 4 },
  workload: {
    source: 'inline',
    opening: [{ account: 1, asset: 'USD', amount: '10' }],
    commands: [
      { ...payment, amount: '50' },
      { ...payment, amount: '10' },
      { ...payment, amount: '1', nonce: 0 },
      { ...payment, amount: '7' },
    ],
  },
};

describe('requests that the ledger refused', async () => {
  const { report } = await runSource(source);

  it('are counted by reason, the most frequent first', () => {
    const lines = reportAsText(report, 1).split('\n');
    const at = lines.findIndex((line) => line.startsWith('clients: '));
    expect(lines[at]).toContain('3 rejected');
    const reasons = ['  rejected 2: not enough balance', '  rejected 1: nonce used or skipped', ''];
    expect(lines.slice(at + 1, at + 4)).toEqual(reasons);
  });

  it('have their codes in the JSON report', () => {
    const { clients } = JSON.parse(reportAsJson(report, 1));
    expect(clients).toMatchObject({
      rejected: 3,
      rejections: [
        { code: 12, name: 'E_BALANCE', count: 2 },
        { code: 6, name: 'E_NONCE', count: 1 },
      ],
    });
  });
});

it('a report names what the protocol does not promise, and has no such key if it promises all', async () => {
  const { report } = await runSource(source);
  expect(JSON.parse(reportAsJson(report, 1))).not.toHaveProperty('notPromised');
  const notPromised = { 'no-equivocation': 'its replicas sign nothing' };
  expect(JSON.parse(reportAsJson({ ...report, notPromised }, 1))).toMatchObject({ notPromised });
  const line = reportAsText({ ...report, notPromised }, 1).match(/^.*its replicas sign nothing.*$/m)?.[0];
  expect(line).toMatch(/^none +no-equivocation +pbft does not promise this/);
});

it('the JSON report lists each verdict once', async () => {
  const { report } = await runSource(source);
  const { verdicts } = JSON.parse(reportAsJson(report, 1)) as Pick<typeof report, 'verdicts'>;
  expect(verdicts.map(({ property }) => property)).toEqual(report.verdicts.map(({ property }) => property));
});

describe('a run with more liars than f', () => {
  it.each(['fork-two-colluders', 'tendermint-fork', 'gasper-surround'])(
    '%s has one row for each value of a slot',
    async (id) => {
      const { report } = await runSource(findSource(id, known) as object);
      const [first, second] = report.commits.filter(({ slot }, _, all) =>
        all.some((other, at) => other.slot === slot && all[at + 1]?.slot === slot),
      );
      expect(second?.slot).toBe(first?.slot ?? 'a forked slot');
      expect(second?.digest).not.toBe(first?.digest);
      expect(first?.replicas.filter((replica) => second?.replicas.includes(replica))).toEqual([]);
      for (const commit of [first, second])
        expect(reportAsText(report, 1)).toContain(commit?.digest?.slice(0, 16));
    },
  );

  it.each([
    [1, false, false],
    [2, true, false],
    [4, true, true],
  ])('with %i liars and no violation, names them: %s', async (count, isNamed, isNobodyLeft) => {
    const lie = { atMs: 0, do: 'behave', as: 'delay', byMs: 1 };
    const commands = Array.from({ length: count }, (_, replica) => ({ ...lie, replica }));
    const { report } = await runSource({ ...source, commands });
    expect(report.verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    const text = reportAsText(report, 1);
    expect([text.includes(`${count} liars (`), text.includes('No replica')]).toEqual([isNamed, isNobodyLeft]);
  });
});

it.each([1, 2])('says if a liar had no second request to offer, with %i signed', async (count) => {
  const commands = [{ atMs: 0, do: 'behave', replica: 0, as: 'equivocate' }];
  const { report } = await runSource({ ...source, workload: { ...source.workload, count }, commands });
  expect(reportAsText(report, 1).includes('R0 had no second')).toBe(count === 1);
});

it('the table does not put a replica into a view that it only wants', async () => {
  const network = { delayMs: { min: 10, max: 10 } };
  const commands = [{ atMs: 25, do: 'expire', replica: 2, timer: 'request' }];
  const { report } = await runSource({ ...source, network, commands, until: { ms: 200 } });
  expect(report.replicas.map(({ wantsView }) => wantsView)).toEqual([undefined, undefined, 1, undefined]);
  expect(reportAsText(report, 1)).toMatch(/^R2 .* wants view 1 +next: R1 /m);
});

it.each(Object.keys(known.protocols))('%s: a timeout does not change who leads a view', async (id) => {
  const commands = [0, 1].map((replica) => ({ atMs: 0, do: 'crash', replica }));
  const protocol = { id, replicas: 4 };
  const { report } = await runSource({ version: 1, id: 'stuck', protocol, commands, until: { ms: 2000 } });
  const leaders = new Map(report.replicas.map(({ view, leader }) => [view, leader]));
  expect(report.replicas.filter(({ view, leader }) => leader !== leaders.get(view))).toEqual([]);
});
