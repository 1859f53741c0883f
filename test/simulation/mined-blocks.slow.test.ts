/** The report and Metrics count mined, abandoned and resent blocks alike. */
import { expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { publicReport, reportAsText } from '../../src/cli/run/format.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { metricsUpTo } from '../../src/session/timeline/metrics.ts';
import { pageSession, runTo, scenarioFrom } from '../support/pages.ts';

const mining = Object.keys(known.protocols).filter((id) => known.protocols[id].cluster.work);

function slowNetwork(id, more) {
  const scenario = scenarioFrom({
    protocol: { id, replicas: 4, options: { own: { always: true } } },
    network: { delayMs: 300 },
    workload: { count: 1 },
    until: { quiet: false, ms: 100_000 },
    ...more,
  });
  return pageSession({ scenario, commands: [] });
}

it.each(mining)('counts the blocks of %s on a slow network', async (id) => {
  const session = slowNetwork(id);
  const report = await runScenario(session.scenario, session.rows);
  expect(publicReport(report, 0).blocks).toEqual({ mined: 108, abandoned: 24, sent: 324, resent: 1_490 });
  expect(Math.max(...report.replicas.map(({ view }) => view))).toBe(108 - 24);
  expect(reportAsText(report, 0)).toMatch(/108.*24.*22 %.*\n.*324.*1,490/);
  const run = await runTo(session, report.events + 100);
  expect(metricsUpTo(run, report.events).blocks).toEqual(report.blocks);
  expect(metricsUpTo(run, 4).blocks).toEqual({ mined: 0, abandoned: 0, sent: 0, resent: 0 });
});

it.each(mining)('counts the blocks that a silent miner of %s never sends', async (id) => {
  const commands = [{ atMs: 0, do: 'behave', replica: 3, as: 'silent' }];
  const { scenario, rows } = slowNetwork(id, { commands, until: { quiet: false, ms: 15_000 } });
  const { blocks, replicas } = await runScenario(scenario, rows);
  expect(blocks.mined).toBeGreaterThan(blocks.sent / 3);
  expect(blocks.mined - blocks.abandoned).toBe(Math.max(...replicas.map(({ view }) => view)));
});

it.each(mining)('refuses weights for %s in terms of mining', (id) => {
  const protocol = { id, replicas: 4, weights: [3, 1, 1, 1] };
  expect(validateScenario({ version: 1, id: 'unequal', protocol }, known).problem).toContain('mining power');
});

it('counts no blocks where replicas vote', async () => {
  const { scenario, rows } = slowNetwork('pbft', { protocol: { id: 'pbft', replicas: 4 }, until: {} });
  expect(await runScenario(scenario, rows)).not.toHaveProperty('blocks');
});
