/**
 * The search agrees with the conditions on the thresholds. The soak takes every setting and the whole budget.
 */
import { expect, it } from 'vitest';
import { checkConditions } from '../../src/cli/check-conditions.ts';
import { Harness } from '../../src/explore/attack/harness.ts';
import { search } from '../../src/explore/attack/search.ts';
import { WalkCluster } from '../../src/explore/attack/walk/cluster.ts';
import { LieBuilder } from '../../src/explore/attack/walk/lie-builder.ts';
import { Quotes } from '../../src/explore/attack/walk/quotes.ts';
import { StepCache } from '../../src/explore/attack/walk/step-cache.ts';
import { Reach } from '../../src/explore/covered/reach.ts';
import { createQuestion } from '../../src/explore/page-search/rule-question.ts';
import { openRun } from '../../src/explore/page-search/rule-run.ts';
import { ask } from '../support/rule-run.ts';
import { isSoak, oneOfEach } from '../support/suite.ts';
import { failingSettings, type Setting, safeSettings } from '../support/threshold-settings.ts';

const toQuestion = (setting: Setting) => createQuestion({ ...setting, without: [], seed: 1 });

async function listRisks(setting: Setting): Promise<readonly string[]> {
  const { conditions } = await checkConditions(toQuestion(setting));
  return conditions.filter(({ holds }) => !holds).map(({ risk }) => risk);
}

const failing = oneOfEach(failingSettings, ({ protocol, goal }) => `${protocol} ${goal}`);

it.each(failing)('finds a run that replays for %j', async (setting) => {
  const { protocol, replicas, own, goal } = setting;
  expect(await listRisks(setting)).toContain(goal);
  const { run } = await ask(setting);
  expect(run?.outcome).toBe(goal);
  expect(run.session.session.scenario.protocol).toMatchObject({ id: protocol, replicas, options: { own } });

  const replay = await openRun(JSON.parse(JSON.stringify(run.session)));
  await replay.extend(() => replay.length > run.event);
  const { engine, manifest, host, plan } = replay.assembly;
  const usualFaults = Math.floor((replicas - 1) / (manifest.cluster.model === 'crash' ? 2 : 3));
  expect(run.told.table.replicas.filter(({ role }) => role !== 'honest').length).toBeLessThanOrEqual(
    usualFaults,
  );
  if (goal === 'forced-view-change') expect(manifest.view(host.lastMemory(0).protocol)).toBe(1);
  else if (goal === 'stall' && plan.faults < usualFaults)
    expect(engine.state.clients[0].outstanding).toBeTruthy();
  else expect(engine.state.monitor.violationOf(run.verdict)?.event).toBe(run.event);
});

it.each(oneOfEach(safeSettings, ({ goal }) => goal))('finds nothing for %j', async (setting) => {
  expect(await listRisks(setting)).not.toContain(setting.goal);
  if (isSoak || setting.goal === 'forced-view-change') {
    const { run, covered } = await ask(setting);
    expect(run?.told.facts).toBeUndefined();
    expect(covered.hasDecision).toBe(true);
  } else expect(await search({ ...toQuestion(setting), budget: 2 }, () => {})).toBeNull();
});

it.each([2, 4])('forges NEW-VIEWs with %i reports if the run asks for them', async (viewChangeQuorum) => {
  const { parts } = await Harness.open(
    toQuestion({ protocol: 'pbft', replicas: 4, own: { viewChangeQuorum }, goal: 'fork' }),
  );
  const cluster = new WalkCluster(new StepCache(parts, [], new Reach(), 1_000), [1], null);
  const builder = new LieBuilder(cluster, new Quotes(cluster), 0);
  const shape = parts.manifest.grammar.types.find(({ type }) => type === 'NEW-VIEW');
  const order = { signer: 1, view: 1, slot: 1, list: { source: 'invented', flaw: 'repeats' } } as const;
  const sizes = [1, 2, 3].map((seed) => builder.message(shape, { ...order, seed }).changes.length);
  expect(Math.min(...sizes)).toBe(viewChangeQuorum);
});

it('tells of no liar for a join threshold that a crash is enough to miss', async () => {
  const setting = { protocol: 'pbft', replicas: 4, own: { joinThreshold: 3 }, goal: 'stall' };
  const { conditions } = await checkConditions(toQuestion(setting));
  const { run } = await ask(setting);
  expect(run.told.table.replicas.map(({ role }) => role)).not.toContain('liar');
  expect(conditions.find(({ holds }) => !holds).reason).not.toContain('liar');
});

it('stops PBFT with nothing but a crashed leader if a view change needs everybody', async () => {
  const { run } = await ask({
    protocol: 'pbft',
    own: { commitQuorum: 2, viewChangeQuorum: 4 },
    goal: 'stall',
  });
  expect(run.session.session.commands).toEqual([{ atMs: 0, do: 'crash', replica: 0 }]);
});
