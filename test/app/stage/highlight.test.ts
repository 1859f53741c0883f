/** The stage marks every message that was just dropped, and lights the links of a highlight. */
import { expect, it } from 'vitest';
import { listLitLinks } from '../../../src/app/stage/links/highlight.ts';
import { fateMarks } from '../../../src/app/stage/messages/fates.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { good, openScenario } from '../../support/pages.ts';

const layout = stageLayout(4, 1, 700, 400);

/** Drops two of the leader's three proposals, one action after the other. */
async function dropProposals() {
  const { engine, at } = await openScenario('first-light');
  let { frame } = good(await engine.move(at.frame.cursor, { kind: 'round' }));
  const ids = frame.inFlight.map(({ id }) => id);
  for (const message of ids.slice(0, 2))
    ({ frame } = good(await engine.intervene(frame.cursor, { do: 'drop', message })));
  return { engine, frame, ids };
}

it('marks all drops of one moment until the run moves on', async () => {
  const { engine, frame, ids } = await dropProposals();
  const lost = (shown) => fateMarks({ frame: shown, layout }, 0).filter(({ kind }) => kind === 'dropped');
  expect(lost(frame)).toMatchObject([{ id: ids[1] }, { id: ids[0], moving: null }]);
  const crashed = good(await engine.intervene(frame.cursor, { do: 'crash', replica: 1 })).frame;
  expect(lost(crashed).map(({ id }) => id)).toEqual(ids.slice(0, 2));
  expect(lost(good(await engine.move(crashed.cursor, { kind: 'step' })).frame)).toEqual([]);
});

it('keeps the drops out of a local view', async () => {
  const { engine, frame } = await dropProposals();
  good(await engine.setLocalView(1, frame.cursor));
  expect(fateMarks({ frame: await engine.frame(frame.cursor), layout }, 0)).toEqual([]);
});

it('lights given links, and those of messages that are in flight or just lost', async () => {
  const { frame, ids } = await dropProposals();
  const links = [
    ['c0', 2],
    [2, 2],
    [1, 9],
  ];
  const lit = listLitLinks({ messages: [...ids, 'gone'], links, replicas: [] }, frame);
  expect(lit.map(String).sort()).toEqual(['0,1', '0,2', '0,3', 'c0,2']);
});
