/**
 * Deliver loses no outcome of a fault. Each delivery that it passes over in an improvised run gets the
 * caption that a link to it would show, and that must hold no outcome. `RUNS=20` sets the number of seeds.
 */
import { expect, it } from 'vitest';
import { limits } from '../../../src/session/limits.ts';
import { createTelling } from '../../../src/session/narration/narrate.ts';
import { tellSurvivedFault } from '../../../src/session/narration/sentences/follow-up.ts';
import { tellFailedLie } from '../../../src/session/narration/sentences/lies.ts';
import { approachTo } from '../../../src/session/narration/stops.ts';
import { improvise, ledgerScenarios } from '../../support/app/improvised.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { isSoak } from '../../support/suite.ts';

const SEEDS = Number(process.env.RUNS ?? (isSoak ? 10 : 1));
const FIRST_SEED = 3;
const ALWAYS_TOLD = ['violation', 'replies', 'repair', 'restored', 'ignored', 'held-back'];
const TOLD_ONCE = ['timeout', 'takeover', 'equivocation', 'lie', 'gap'];

it.each(ledgerScenarios)('%s', { timeout: 60_000 * SEEDS }, async (id) => {
  const lost = [];
  let passed = 0;
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
    const told = new Set();
    const nameOf = ({ kind, code }) => `${kind} ${code}`;
    await improvise(id, seed, async (page, move) => {
      if (move !== 'deliver') return;
      const { run } = page.session;
      const { cursor, narration } = page.now().frame;
      for (const { end } of approachTo(run, cursor).passed) {
        passed++;
        const frame = await page.engine.frame(end);
        const telling = createTelling(run, frame);
        const [top] = telling.ranked;
        if (top === undefined || top.weight === 'routine') continue;
        const isFirst = (top.isKey || TOLD_ONCE.includes(top.kind)) && !told.has(nameOf(top));
        const isOutcome =
          top.kind === 'decision' && (tellFailedLie(top, telling) ?? tellSurvivedFault(top, telling));
        if (isFirst || isOutcome || ALWAYS_TOLD.includes(top.kind))
          lost.push(`seed ${seed}, event ${end}: ${frame.narration.sentences.join(' ')}`);
      }
      for (const fact of createTelling(run, page.now().frame).ranked.concat(narration.facts))
        told.add(nameOf(fact));
    });
  }
  expect(lost).toEqual([]);
  expect(passed).toBeGreaterThan(0);
});

it('tells a lie that recurs only once, although the run is read in sections', async () => {
  const page = await sandbox('streamlet-log');
  await page.use('lie', 2);
  await page.use('delay', 1);
  await page.act([{ do: 'pay' }]);
  const lies = [];
  while (page.now().frame.cursor < 3 * limits.eventsPerSection && (await page.play(1)) === 1) {
    const { cursor, narration } = page.now().frame;
    if (narration.facts[0]?.kind === 'equivocation') lies.push(cursor);
  }
  expect(page.now().frame.cursor).toBeGreaterThan(2 * limits.eventsPerSection);
  expect(lies.filter((cursor) => cursor > limits.eventsPerSection + 200)).toEqual([]);
});
