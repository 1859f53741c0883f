/**
 * Improvises faults under every protocol, and compares each story with the raw trace. `RUNS=20` sets the
 * number of seeds.
 */
import { expect, it } from 'vitest';
import { isHarm } from '../../../src/core/kernel/verdicts/harm.ts';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import { citesOf, narrationOf } from '../../../src/session/narration/replica-facts.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';
import { readStory } from '../../../src/session/story/reader.ts';
import { drawFault } from '../../support/app/mixed-faults.ts';
import { firstScenarios, type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { requireFilled } from '../../support/blanks.ts';
import { isSoak } from '../../support/suite.ts';

const SEEDS = Number(process.env.RUNS ?? (isSoak ? 20 : 1));
const FAULTS = 3;

const tell = async (page: Sandbox, cursor = page.now().frame.cursor) =>
  (await page.engine.story(cursor)).points;
/** Only the count of a line may grow. */
const fixedParts = (points) => points.map(({ repeats: _repeats, ...point }) => point);

async function playRounds(page: Sandbox, count: number): Promise<void> {
  for (let round = 0; round < count; round++)
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'round' }));
}

/** The timeouts of honest replicas, without those of a first election. */
function listTimeouts(run: PageRun, from: number, to: number) {
  const { manifest } = run.assembly;
  return run.recording.slice(from, to).flatMap((event) => {
    if (event.kind !== 'replica') return [];
    const { index, replica } = event;
    const cite = citesOf(event).find(
      ({ rule, because }) => narrationOf(manifest, rule, because)?.kind === 'timeout',
    );
    const state = cite && run.recording.stateAt(replica, index)?.protocol;
    if (!state || run.recording.log.standingAt(index).faults.lied.includes(replica)) return [];
    const { view, leaders } = manifest.glyph(state, run.contextOf(replica));
    if (view === 0 && leaders.length === 0) return [];
    return { index, view: cite.because.view ?? view, slot: manifest.slotOfView?.(state) ?? 0 };
  });
}

const cases = firstScenarios.flatMap((id) => Array.from({ length: SEEDS }, (_, seed) => [id, seed + 1]));

it.each(cases)('%s, seed %i', async (id: string, seed: number) => {
  const rng = createRng(1000 * seed + firstScenarios.indexOf(id));
  const page = await sandbox(id);
  await playRounds(page, rng.whole('lead', 0, 3));
  const firstAct = page.now().frame.cursor;
  const pasts = [];
  for (let fault = 0; fault < FAULTS; fault++) {
    const before = page.now().frame;
    const past = await tell(page);
    for (const call of [
      () => page.engine.applyFault(before.cursor, drawFault(page.now(), rng)),
      () => page.engine.intervene(page.now().frame.cursor, { do: 'pay' }),
    ]) {
      const answer = await call();
      if (!('problem' in answer)) await page.press(answer);
    }
    // A fault at the start goes before the first event, so it has no past.
    if (before.at > 0) pasts.push(past);
    await playRounds(page, rng.whole('rounds', 2, 8));
  }
  const { run } = page.session;
  const { frame, info } = page.now();
  const points = await tell(page);
  for (const { text } of points) expect(requireFilled(text)).not.toMatch(/undefined|unknown value/);
  expect(new Set(points.map((point) => point.id)).size).toBe(points.length);

  for (const { property, verdict, event } of run.assembly.engine.state.monitor.verdicts(() => null))
    if (verdict === 'violated' && isHarm(property) && event < frame.cursor)
      expect(points, property).toContainEqual(expect.objectContaining({ cursor: event + 1, isHarm: true }));

  const reader = readStory(run, frame.cursor);
  const lines = reader.lines.filter(([{ change }]) => change.kind === 'timeout');
  for (const { index, view, slot } of listTimeouts(run, firstAct, Math.min(frame.cursor, reader.read))) {
    const isMeant = ({ change, event }) => change.view === view && change.slot === slot && event <= index;
    const line = lines.find((occurrences) => occurrences.some(isMeant));
    const ids = line?.map(({ event }) => `${event} timeout`) ?? [];
    expect(
      points.filter((point) => ids.includes(point.id)),
      `event ${index}`,
    ).toHaveLength(1);
  }

  for (const past of pasts)
    expect(fixedParts(points).slice(0, past.length), 'a later fault').toEqual(fixedParts(past));

  const reloaded = await sandbox(info.session, frame.cursor);
  expect(await tell(reloaded), 'a reload').toEqual(points);

  await page.press(page.engine.move(frame.cursor, { kind: 'round', back: true, skipsRoutine: true }));
  const earlier = points.filter(({ cursor }) => cursor <= page.now().frame.cursor);
  expect(fixedParts(await tell(page)), 'Back').toEqual(fixedParts(earlier));
});
