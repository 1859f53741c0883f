/**
 * Compares every line of Home's box with the raw trace, while a seeded visitor crashes and recovers replicas.
 */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../test/support/app/sandbox.ts';
import { requireFilled } from '../../../../test/support/blanks.ts';
import { isSoak } from '../../../../test/support/suite.ts';
import { readTruth } from '../../../../test/support/summaries/truth.ts';
import { createRng } from '../../../explore/swarm/draw/rng.ts';
import { findStatus } from '../home/ui/demo-words.ts';
import { HOME_SCENARIOS } from '../path/model/home-run.ts';

const VISITS = Number(process.env.RUNS ?? (isSoak ? 90 : 6));
const STEPS = 14;
const QUORUM = 3;

it.each([...Array(VISITS).keys()])('says only what is so in visit %i', async (seed) => {
  const rng = createRng(seed);
  const page = await sandbox(HOME_SCENARIOS[seed % 3]);
  for (let step = 0; step < STEPS; step++) {
    await page.play(rng.whole('deliveries', 1, 3));
    if (rng.chance('touches', 0.3)) {
      const { id, status } = rng.pick('replica', page.now().frame.replicas);
      await page.act([{ do: 'submit' }, { do: status === 'up' ? 'crash' : 'recover', replica: id }]);
    }
    const { frame, info } = page.now();
    const { scenario, interventions } = page.session.run.session;
    const commands = [...scenario.commands, ...interventions];
    const { harms, replicas, lastLeader } = await readTruth({ ...scenario, commands }, frame.cursor);
    const { outcome, text } = await findStatus(page.engine, frame, info);
    const running = replicas.filter(({ isUp }) => isUp);
    const isForked = harms.some(({ property }) => property === 'agreement');
    const where = `step ${step}: ${requireFilled(text)}`;

    expect(outcome === 'forked', where).toBe(isForked);
    if (isForked) return;
    expect(outcome === 'stuck', where).toBe(running.length < QUORUM);
    if (outcome === 'stuck') continue;
    expect(outcome !== 'working', where).toBe(running.some(({ lied }) => lied));
    if (outcome === 'lie-failed')
      expect(
        running.filter(({ isBehind }) => isBehind),
        where,
      ).toEqual([]);
    // Once the others have asked for the next view, the leader of that view counts.
    const view = Math.max(lastLeader.view, ...running.map(({ asksForView }) => asksForView));
    if (outcome === 'working' && view === lastLeader.view)
      expect(/new leader/.test(text), where).toBe(!replicas[lastLeader.replica].isUp);
  }
});
