/** After random faults in every protocol, Deliver reaches the outcome that was announced. */
import { describe, expect, it } from 'vitest';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import * as registry from '../../../src/protocols/registry.ts';
import { listBehind, listDecided } from '../../../src/session/frames/outcome.ts';
import { listUndecided } from '../../../src/session/frames/undecided.ts';
import { describeEffect, summariseReport } from '../../../src/session/outcome/text/report.ts';
import { drawFault } from '../../support/app/mixed-faults.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { requireFilled } from '../../support/blanks.ts';
import { everyNth, isSoak } from '../../support/suite.ts';

const openingScenarios = Object.values(registry).map(({ opensOn, scenarios }) => opensOn ?? scenarios[0].id);
const SEEDS = Number(process.env.RUNS ?? (isSoak ? 20 : 1));
const MAX_DELIVERIES = 600;

/** With an odd seed, the user also plays a liar. The engine may refuse a fault that does not fit. */
async function improvise(page: Sandbox, seed: number, salt: number): Promise<void> {
  const rng = createRng(100 * seed + salt);
  const apply = async (fault: object): Promise<void> => {
    const answer = await page.engine.applyFault(page.now().frame.cursor, fault);
    if (!('problem' in answer)) await page.press(Promise.resolve(answer));
  };
  if (seed % 2 === 1) {
    const replica = rng.pick('liar', page.now().frame.replicas).id;
    await apply({ tool: 'lie', target: { kind: 'replica', replica }, byHand: true });
  }
  for (let faults = rng.whole('faults', 1 - (seed % 2), 3 - (seed % 2)); faults > 0; faults--) {
    await page.play(rng.whole('deliveries', 0, 2));
    await apply(drawFault(page.now(), rng));
  }
}

/** Presses Deliver until it rests, or until it has gone well beyond the time that the outcome covers. */
async function deliverPast(page: Sandbox, at: number): Promise<void> {
  for (let presses = 0; presses < MAX_DELIVERIES; presses++) {
    const { cursor, broken, at: now } = page.now().frame;
    if (broken !== undefined || now > 2 * at) return;
    await page.play(1);
    if (page.now().frame.cursor === cursor) return;
  }
}

describe.each(everyNth(openingScenarios, 3))('%s', (id) => {
  // With a single seed, every other protocol has a liar.
  const firstSeed = 1 + (openingScenarios.indexOf(id) % 2);
  it.each(Array.from({ length: SEEDS }, (_, index) => firstSeed + index))('seed %i', async (seed) => {
    const page = await sandbox(id);
    await improvise(page, seed, openingScenarios.indexOf(id));
    const report = await page.engine.outcome();
    const { outcome } = report;
    const words = [
      ...Object.values(summariseReport(report)),
      ...report.effects.map((one) => describeEffect(one, report)),
    ];
    expect(requireFilled(words.flat().join(' '))).not.toContain('null');
    // These two claim no end.
    if (outcome.ending === 'limit' || outcome.ending === 'unanswered') return;

    await deliverPast(page, outcome.at);
    const { frame, info } = page.now();
    const marks = info.marks.filter(({ cursor }) => cursor <= frame.cursor);
    const alarm = marks.find(({ broken }) => broken !== undefined);
    if (alarm !== undefined) {
      const announced = { property: alarm.broken.property, at: alarm.at };
      return expect(outcome.violations).toContainEqual(expect.objectContaining(announced));
    }
    expect(outcome.ending).not.toBe('violated');

    const honest = frame.replicas.filter(({ behaviour }) => behaviour === 'honest');
    if (frame.task !== undefined) {
      const decided = new Set(honest.flatMap((replica) => replica.decided ?? []));
      expect([...decided]).toEqual(listDecided(outcome));
      expect(listUndecided(frame).map((replica) => replica.id)).toEqual(listBehind(outcome));
      return;
    }
    const isWaiting = frame.clients.some(({ request }) => request?.state === 'waiting');
    expect(isWaiting).toBe(outcome.ending === 'stuck');
    const answers = marks.filter(({ kind }) => kind === 'accepted');
    expect(answers.length).toBe(outcome.requests.filter(({ wait }) => wait !== null).length);
    // Asked again, the engine reads the times from the events that Deliver has produced.
    const { at: _at, ...announced } = outcome;
    expect((await page.engine.outcome()).outcome).toMatchObject(announced);
  });
});
