/** A message wears the values inside it, and the board does not add up the votes of two views. */
import { expect, it } from 'vitest';
import { createLetterLookup } from '../../../src/app/format/values.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { placeMarks } from '../../support/app/place-marks.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';

function marksOf(frame: Frame, type: string) {
  const marks = placeMarks({
    frame: { ...frame, inFlight: frame.inFlight.filter(({ summary }) => summary.type === type) },
    layout: stageLayout(frame.replicas.length, 1, 900, 560),
    styles: new Map([['APPEND-ENTRIES', { shape: 'square', hue: 'proposal' }]]),
    letters: createLetterLookup(frame),
    focus: null,
    selected: null,
    stepped: false,
    time: frame.at,
  });
  return marks.filter(({ quiet }) => !quiet);
}

/** Delivers until a message of this type wears a value, and returns its mark. */
async function deliverUntilWorn(page: Sandbox, type: string) {
  for (let presses = 0; presses < 50; presses++) {
    const mark = marksOf(page.now().frame, type).find(({ chips }) => chips);
    if (mark) return mark;
    await page.play(1);
  }
  return undefined;
}

it('shows A on the VIEW-CHANGE and the NEW-VIEW, but not as a vote', async () => {
  const page = await sandbox('first-light');
  await page.play(3);
  for (const { id } of page.now().frame.inFlight) await page.use('drop', id);
  await page.act([
    {
      do: 'partition',
      groups: [
        [0, 1],
        [2, 3],
      ],
    },
    { do: 'crash', replica: 0 },
  ]);
  const worn = { chips: [{ letter: 'A', colour: 'valueA' }], colour: 'neutral', letter: null };
  expect(await deliverUntilWorn(page, 'VIEW-CHANGE')).toMatchObject(worn);
  const local = await page.engine.setLocalView(2, page.now().frame.cursor);
  expect(marksOf(local, 'VIEW-CHANGE')[0]?.chips).toEqual([{ letter: 'a', colour: 'neutral' }]);
  await page.engine.setLocalView(null, local.cursor);
  await page.act([{ do: 'heal' }]);
  const newView = await deliverUntilWorn(page, 'NEW-VIEW');
  expect(newView).toMatchObject(worn);
  expect(newView?.text).toContain('carries A');

  await page.play(1);
  expect(page.now().frame.board.brackets).toMatchObject([{ replicas: [0, 1, 2, 3] }]);
  expect(page.now().frame.board.brackets[0].text).toContain('view 1');
});

it('shows nothing on a view change that carries nothing', async () => {
  const page = await sandbox('first-light');
  await page.act([{ do: 'crash', replica: 0 }]);
  expect(await deliverUntilWorn(page, 'NEW-VIEW')).toBeUndefined();
});

it.each([
  ['paxos-nobody-knows', 'PROMISE'],
  ['raft-figure-8', 'APPEND-ENTRIES'],
  ['hotstuff-leader-down', 'TIMEOUT'],
  ['jolteon-proof-holds', 'TIMEOUT'],
  ['tendermint-hidden-lock', 'RELAY'],
  ['gasper-first', 'ATTEST'],
])('%s: a %s wears a value', async (id, type) => {
  const mark = await deliverUntilWorn(await sandbox(id), type);
  expect(mark?.chips?.at(-1)?.letter).toMatch(/^[A-Z]/);
  if (type === 'PROMISE') expect(mark).toMatchObject({ colour: 'neutral', letter: null });
});
