/**
 * One session, one trace hash: in Node inline, in Chromium with a worker per replica, in Chromium inline.
 * Over a part of the catalogue and some drawn scenarios of every protocol; test/core/run/hosts.slow.test.ts
 * compares more of them in Node.
 */

import { expect, type Page } from '@playwright/test';
import { catalogueIds, findScenario } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import { drawScenario } from '../../../src/explore/swarm/draw/draw.ts';
import { isSoak } from '../../support/suite.ts';
import { test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';

/** Events of each run that are compared. */
const longest = 400;
/** Drawn scenarios in all, shared among the protocols. */
const drawn = 10;

const catalogue = catalogueIds
  .filter((_, i) => i % (isSoak ? 3 : 24) === 0)
  .flatMap((id) => findScenario(id, known) ?? []);
const protocols = Object.entries(known.protocols);
const drawnScenarios = protocols.flatMap(([protocol, manifest]) =>
  Array.from({ length: Math.ceil(drawn / protocols.length) }, (_, i) =>
    drawScenario(1_000 + i, { protocol, liars: false, everyFault: i % 2 === 1 }, manifest),
  ),
);
/** The largest first: the workers of one run serve the next, and those that are too many end. */
const all = [...catalogue, ...drawnScenarios].sort((a, b) => b.protocol.replicas - a.protocol.replicas);

test('scenarios have one trace hash everywhere', async ({ keptPage: page }) => {
  // The page opens a session of its own first; on a busy machine that would come between.
  await openPage(page);
  expect(all.length).toBeGreaterThan(drawn);
  for (const scenario of all) await expectOneHash(page, scenario);
});

async function expectOneHash(page: Page, scenario: Scenario): Promise<void> {
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  const { traceHash, events } = await runScenario(scenario, rows.value, { maxEvents: longest });
  const found = await replay(page, scenario, events);
  const name = `${scenario.protocol.id} ${scenario.id}, seed ${scenario.seed}`;
  expect.soft(found, name).toMatchObject({ workers: { traceHash }, inline: { traceHash } });
}

/** The page's engine replays the same scenario on both of its hosts up to as many events. */
function replay(page: Page, scenario: Scenario, events: number): Promise<unknown> {
  return page.evaluate(
    async ([value, length]) => {
      const { engine } = quorumscope;
      // Opened on the workers, it keeps those of the scenario before.
      const opened = await engine.open({ kind: 'json', value }, 'workers');
      if ('problem' in opened) return opened.problem;
      const workers = await engine.replay('workers', length);
      const inline = await engine.replay('inline', length);
      return { workers, inline };
    },
    [scenario, events] as const,
  );
}
