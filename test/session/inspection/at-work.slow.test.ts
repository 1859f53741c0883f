/** A replica at work shows one step, and marks only what that step did. */
import { expect, it } from 'vitest';
import { hasFired } from '../../../src/app/inspector/at-work/code.tsx';
import { packs } from '../../../src/assembly/protocols.ts';
import { engineForSession } from '../../../src/engine/engine.ts';
import { createSession } from '../../../src/engine/first-calls.ts';
import { listRegions } from '../../../src/session/frames/charts.ts';
import { changesState, listTransitions } from '../../../src/session/inspection/transitions.ts';
import { good } from '../../support/pages.ts';
import { everyNth } from '../../support/suite.ts';

async function open(id: string, target: number) {
  const session = createSession(null);
  const engine = engineForSession(session);
  good(await engine.open({ kind: 'catalogue', id }, 'inline'));
  const { frame } = good(await engine.move(0, { kind: 'event', target }));
  const watch = async (cursor: number, replica: number, event?: number) =>
    good(await engine.replicaAtWork(cursor, replica, { slot: null, event }));
  return { engine, run: session.run, watch, end: frame.cursor };
}

it.each(everyNth(packs, 3))('marks the lines that fire in $definition.id', async ({ scenarios }) => {
  const { engine, run, watch, end } = await open(scenarios[0].id, 80);
  const regions = listRegions(run.assembly.manifest.charts);
  const { sources } = good(await engine.chartSources(end, 1));
  const events = run.recording
    .slice(0, end)
    .filter(({ kind, replica }) => kind === 'replica' && replica === 1);
  let marked = 0;
  for (const { index, sent } of events) {
    const { inside, step, chart } = await watch(index + 1, 1, index);
    if (step?.event !== index) continue;
    expect(step.sent.length > 0).toBe(sent.length > 0);
    if (listTransitions(run, index + 1, 1, 1).some(changesState))
      expect(inside.charts[chart].entered).not.toBeNull();
    for (const [position, live] of inside.charts.entries()) {
      const region = regions[position];
      const { lines } = sources.find(({ of }) => of === region.of);
      const fired = lines.filter((line) => hasFired(line, region, live));
      const moves = live.entered?.moves ?? [];
      expect(live.entered?.cursor ?? index + 1).toBe(index + 1);
      expect(new Set(fired.map(({ transition }) => transition)).size).toBe(
        new Set(moves.map(({ from, on }) => `${from} ${on}`)).size,
      );
      expect(lines.filter(({ state }) => state === live.active)).toHaveLength(1);
      marked += fired.length;
    }
  }
  expect(marked).toBeGreaterThan(0);
});

it('shows the chart and the votes as they were after the chosen step', async () => {
  const { watch } = await open('first-light', 34);
  const { steps } = await watch(34, 1);
  const commit = steps.find(({ rules }) => rules.some(({ id }) => id === 'pbft/prepared'));
  const { inside, chart, step } = await watch(34, 1, commit.event);
  expect(inside.charts[chart]).toMatchObject({ active: 'prepared', entered: { from: 'pre-prepared' } });
  expect(step).toMatchObject({ host: 'inline', votes: { needed: 3, name: 'A' } });
  expect(step.votes.voters).toHaveLength(3);
});

it('shows no step of a crashed replica until one is chosen', async () => {
  const { watch } = await open('primary-crash', 219);
  const { step, steps } = await watch(219, 0);
  expect(step).toBeNull();
  expect((await watch(219, 0, steps[0].event)).inside.isCrashed).toBe(false);
});
