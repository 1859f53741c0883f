/**
 * Plays liars with random choices. Receivers hear what was chosen, safety holds within
 * the tolerated faults, and each choice is in the link and can be undone.
 */
import { describe, expect, it } from 'vitest';
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { protocols } from '../../../src/assembly/protocols.ts';
import { safeLiars } from '../../../src/core/kernel/cluster.ts';
import { drawAt, shuffle, streamKey } from '../../../src/core/kernel/random.ts';
import { decodeLink, encodeLink } from '../../../src/core/scenario/links/encoding.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { limits } from '../../../src/session/limits.ts';
import { listChoices, listFlights, takeLiar } from '../../support/app/liar.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';
import { seedsOf } from '../../support/runs/budget.ts';
import { sampleScenarios } from '../../support/runs/sample.ts';

const DELIVERIES = 24;
/** Each answer, undo and redo replays the run from its last checkpoint, so these are close together. */
const KEEPING = { ...limits, eventsPerCheckpoint: 10, eventsPerHeavyCheckpoint: 10 };

/** Picks from lists, with numbered draws. */
function createPicker(seed: number) {
  let draws = 0;
  return (list) => list[Math.floor(drawAt(streamKey(seed, 'choices'), draws++) * list.length)];
}

/** The protocol's first scenario without its faults. Every second seed has random delays. */
async function openRun(id: string, seed: number, replicas: number) {
  const source = findSource(id, known);
  const { cluster, spec } = protocols[source.protocol.id];
  const isRandom = seed % 2 === 1 && !spec?.assumes.includes('lock-step');
  const network = { ...source.network, ...(isRandom && { delayMs: { min: 5, max: 20 } }) };
  const protocol = { ...source.protocol, replicas, faults: cluster.faultsOf(replicas) };
  const inputs = source.workload?.inputs && { workload: {} };
  const { expect: _expect, ...rest } = source;
  const value = { ...rest, id: 'random-choices', seed, protocol, network, commands: [], ...inputs };
  const page = await sandbox(id, undefined, KEEPING);
  await page.press(page.engine.open({ kind: 'json', value }, 'inline'));
  return { page, tolerated: safeLiars(cluster, replicas, protocol.faults) };
}

function hashOf(page) {
  return page.engine.traceHash(page.now().frame.cursor);
}

/** Whatever has left the liar for a receiver speaks for the value that was chosen. */
function expectHeardAsChosen(page, index: number, hears) {
  const choice = listChoices(page)[index];
  const { kind, options, receivers } = choice;
  expect(Object.fromEntries(receivers.map((receiver) => [receiver.replica, receiver.hears]))).toEqual(hears);
  if (kind === 'block') return;
  for (const { id, to, summary } of listFlights(page, choice)) {
    if (hears[to] === undefined) continue;
    expect(hears[to], id).not.toBe('silence');
    const { value } = options.find((option) => option.id === hears[to]);
    if (value !== null) expect([summary.digest, ...(summary.carried ?? [])], id).toContain(value);
  }
}

/** Answers one open choice at random, takes the answer back, and gives it again. */
async function chooseAtRandom(page, index: number, pick) {
  const { liar, about, options, receivers } = listChoices(page)[index];
  const possible = options.filter(({ cannot }) => cannot === undefined);
  const hears = Object.fromEntries(receivers.map(({ replica }) => [replica, pick(possible).id]));
  const before = await hashOf(page);
  await page.press(page.engine.choose(page.now().frame.cursor, { liar, about, hears }));
  expectHeardAsChosen(page, index, hears);
  const after = await hashOf(page);
  await page.press(page.engine.undo());
  expect(await hashOf(page)).toBe(before);
  await page.press(page.engine.redo());
  expect(await hashOf(page)).toBe(after);
}

async function playAtRandom(page, liars: readonly number[], pick): Promise<number> {
  for (const liar of liars) await takeLiar(page, liar);
  let answers = 0;
  for (let left = DELIVERIES; left > 0; left--) {
    for (let index = 0; index < listChoices(page).length; index++, answers++)
      await chooseAtRandom(page, index, pick);
    const before = page.now().frame.cursor;
    await page.play(1);
    // In a run that is stuck, every further press would search thousands of heartbeats in vain.
    if (page.now().frame.cursor === before) break;
  }
  return answers;
}

async function expectSameFromLink(page) {
  const { frame, info } = page.now();
  const [kind, data] = encodeLink(info.session).split('.');
  const engine = createEngine();
  good(await engine.open({ kind: 'json', value: decodeLink(+kind, data).session }, 'inline', frame.cursor));
  expect(await engine.traceHash(frame.cursor)).toBe(await hashOf(page));
}

describe.each(sampleScenarios)('%s', (id) => {
  it('random choices are heard, stored and undone, and break no guarantee of safety', async () => {
    let answers = 0;
    let judged = 0;
    for (const seed of seedsOf('choices')) {
      const replicas = seed % 3 === 2 ? 7 : 4;
      const { page, tolerated } = await openRun(id, seed, replicas);
      // R0 proposes first under most protocols, so it lies more often than the others.
      const others = shuffle([...Array(replicas).keys()].slice(1), streamKey(seed, 'liars'));
      const liars = (seed % 4 === 3 ? others : [0, ...others]).slice(0, Math.max(1, tolerated));
      answers += await playAtRandom(page, liars, createPicker(seed));
      await expectSameFromLink(page);
      const { broken, faulty } = page.now().frame;
      // Miners are safe only with high probability, and a protocol for crashes tolerates no liar.
      if (faulty.work !== undefined || tolerated < 1) continue;
      expect(faulty.safety.broken, `seed ${seed}`).toEqual([]);
      expect(broken?.kind === 'always' ? broken.because : null, `seed ${seed}`).toBeNull();
      judged++;
    }
    expect(answers).toBeGreaterThan(0);
    if (process.env.RUNS) console.log(`${id}: ${answers} choices, safety judged in ${judged} runs`);
  }, 600_000);
});

it('random choices of two liars among four fork PBFT', async () => {
  const violated = [];
  for (let seed = 0; seed < 60 && violated.length === 0; seed += 2) {
    const { page } = await openRun('first-light', seed, 4);
    await playAtRandom(page, [0, 1], createPicker(seed));
    if (page.now().frame.broken?.kind === 'always') violated.push(seed);
  }
  expect(violated).toHaveLength(1);
}, 600_000);
