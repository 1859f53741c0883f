/** The moment at which the map opens with reduced motion. */
import { expect, it } from 'vitest';
import { good } from '../../../../test/support/pages.ts';
import { createEngine } from '../../../engine/engine.ts';
import { usualPlacement } from '../model/placement.ts';
import { replicaProgress, stepsDone } from '../model/run.ts';
import { mapRun } from '../service.ts';

it('at the end of a run, the path is complete and every replica has executed the payment', async () => {
  const run = good(await mapRun(usualPlacement));
  const engine = createEngine();
  good(await engine.open({ kind: 'json', value: run.session }, 'inline'));
  const { frame } = await engine.move(0, { kind: 'event', target: run.endCursor });
  expect([frame.cursor, stepsDone(run, frame.at)]).toEqual([run.endCursor, run.steps.length]);
  expect(frame.replicas.filter(({ id }) => !replicaProgress(frame, id, run.slot).isDone)).toEqual([]);
});
