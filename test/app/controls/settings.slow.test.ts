/**
 * Every setting and every preset that the sandbox offers can be run, in the first scenario of a protocol.
 */
import { describe, expect, it } from 'vitest';
import { bounds } from '../../../src/app/widgets/fields/bounds.ts';
import type { RunInfo } from '../../../src/session/open/run-info.ts';
import type { RestartWith } from '../../../src/session/run/sources.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';
import { sampleScenarios } from '../../support/runs/sample.ts';

const setOption = (name: string, value: number | boolean, isOwn: boolean): RestartWith => ({
  [isOwn ? 'own' : 'options']: { [name]: value },
});

/** The ends of each field of Settings, and a value between them. */
function settingsOf({ cluster, task, counts = [], switches = [] }: RunInfo): readonly RestartWith[] {
  const load = [{ count: 1 }, { count: 1_100 }, { everyMs: 0 }, { everyMs: bounds.maxDelayMs }];
  return [
    ...[1, 2, 3, 7].filter((n) => n >= (cluster.smallest ?? 1)).map((replicas) => ({ replicas })),
    ...(cluster.byWork ? [] : [{ faults: 0 }, { replicas: 5, faults: 2 }]),
    { seed: 0 },
    { seed: Number.MAX_SAFE_INTEGER },
    ...[bounds.minDelayMs, bounds.maxDelayMs].map((max) => ({
      delayMs: { min: bounds.minDelayMs, max },
    })),
    ...[bounds.minMbps, bounds.maxMbps].map((uplinkMbps) => ({ uplinkMbps })),
    ...(task ? [] : [...load, { uplinkMbps: bounds.minMbps, requestBytes: 1000 * bounds.maxRequestKb }]),
    ...counts.flatMap(({ name, least, most, isOwn }) =>
      [least, most].map((value) => setOption(name, value, isOwn)),
    ),
    ...switches.map(({ name, isOn, isOwn }) => setOption(name, !isOn, isOwn)),
  ];
}

const untilQuiet = (page: Sandbox): Promise<void> =>
  page.press(page.engine.move(page.now().frame.cursor, { kind: 'quiet' }));
const sum = (page: Sandbox, name: 'accepted' | 'rejected'): number =>
  page.now().frame.clients.reduce((all, client) => all + client[name], 0);

describe.each(sampleScenarios)('%s', (id) => {
  it('restarts with every setting', async () => {
    for (const changes of settingsOf((await sandbox(id)).now().info)) {
      const page = await sandbox(id);
      const restarted = await page.engine.restart(changes, 0);
      expect.soft('problem' in restarted && restarted.problem, JSON.stringify(changes)).toBe(false);
      if ('problem' in restarted) continue;
      const { info } = await page.engine.move(restarted.frame.cursor, { kind: 'step' });
      expect.soft(info.ended?.kind, JSON.stringify(changes)).not.toBe('failed');
    }
  });

  it('answers a load of 20 requests, and opens it again', async ({ skip }) => {
    const page = await sandbox(id);
    if (page.now().info.task !== undefined) return skip('it has no ledger');
    await page.press(page.engine.restart({ count: 20 }, 0));
    await untilQuiet(page);
    const { info } = page.now();
    expect([info.load?.count, sum(page, 'accepted')]).toEqual([20, 20 + info.interventions.length]);
    expect((await page.engine.ending()) ?? []).toEqual([]);
    good(await page.engine.open({ kind: 'json', value: info.session }, 'inline'));
  });

  it('pays the preset of Transfer, at the start and at rest', async ({ skip }) => {
    const page = await sandbox(id);
    if (page.now().info.task !== undefined) return skip('it has no ledger');
    for (let presets = 0; presets < 2; presets++) {
      await page.act([{ do: 'submit', row: await page.engine.nextPayment(page.now().frame.cursor) }]);
      await untilQuiet(page);
    }
    const { load, interventions } = page.now().info;
    expect([sum(page, 'accepted'), sum(page, 'rejected')]).toEqual([
      (load?.count ?? 0) + interventions.length,
      0,
    ]);
  });
});
