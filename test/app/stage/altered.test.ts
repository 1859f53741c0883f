/** An altered message has a zigzag around it, and a refusal is named as one. */

import { describe, expect, it } from 'vitest';
import { createLetterLookup } from '../../../src/app/format/values.ts';
import { drawMarks } from '../../../src/app/stage/messages/draw-marks.ts';
import { WordPlaces } from '../../../src/app/stage/messages/word-places.ts';
import { PALETTES } from '../../../src/app/theme/tokens.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { placeMarks } from '../../support/app/place-marks.ts';
import { good, openScenario } from '../../support/pages.ts';

const layout = stageLayout(4, 1, 900, 560);

function marksOf(frame: Frame) {
  return placeMarks({
    frame,
    layout,
    styles: new Map(),
    letters: createLetterLookup(frame),
    focus: 0,
    selected: null,
    stepped: false,
    time: frame.at,
  });
}

/** How many lines a pen draws for the marks of a frame. */
function linesOf(frame: Frame): number {
  let lines = 0;
  const calls: Record<string, unknown> = {
    lineTo: () => {
      lines += 1;
    },
    measureText: () => ({ width: 20 }),
  };
  const pen = new Proxy({} as Record<string, unknown>, {
    get: (_, name: string) => calls[name] ?? (() => {}),
    set: () => true,
    has: () => false,
  }) as unknown as CanvasRenderingContext2D;
  const marks = marksOf(frame);
  drawMarks(pen, marks, PALETTES.light, new WordPlaces(layout));
  return lines;
}

describe('an altered message', () => {
  it('is marked on the stage from then on, and no other is', async () => {
    const { engine, at } = await openScenario('equivocating-primary');
    const round = good(await engine.move(at.frame.cursor, { kind: 'round' }));
    const lie = round.frame.inFlight.find(({ from, summary }) => from === 0 && summary.slot !== null);
    if (lie === undefined) throw new Error('expected a PRE-PREPARE of R0, found none');
    const edit = { do: 'alter', message: lie.id, edits: { slot: '+3' } };
    const { frame } = good(await engine.intervene(round.frame.cursor, edit));
    expect(frame.inFlight.filter(({ altered }) => altered).map(({ id }) => id)).toEqual([lie.id]);
    const [mark] = marksOf(frame).filter(({ altered }) => altered);
    expect(mark?.id).toBe(lie.id);
    expect(mark?.text).toMatch(/, altered$/);
    const plain = { ...frame, inFlight: frame.inFlight.map(({ altered: _, ...flight }) => flight) };
    expect(linesOf(frame) - linesOf(plain)).toBe(20);
    const later = good(await engine.move(frame.cursor, { kind: 'round' }));
    expect(later.frame.inFlight.some(({ altered }) => altered)).toBe(false);
  });
});

it('a message that a liar makes up has the same mark', async () => {
  const { engine, at } = await openScenario('equivocating-primary');
  const round = good(await engine.move(at.frame.cursor, { kind: 'round' }));
  const content = { type: 'COMMIT', view: 0, slot: 1, digest: null };
  const act = { do: 'say', replica: 0, to: [1, 2], content };
  const { frame } = good(await engine.intervene(round.frame.cursor, act));
  const marked = frame.inFlight.filter(({ altered }) => altered);
  expect(marked.map(({ to, summary }) => `${summary.type} ${to}`).sort()).toEqual(['COMMIT 1', 'COMMIT 2']);
});

it('a message that answers no or nil says so beside its mark', async () => {
  const { frame } = (await openScenario('equivocating-primary', 12)).at;
  const [flight] = frame.inFlight;
  const refusal = { ...frame, inFlight: [{ ...flight, summary: { ...flight.summary, answer: 'no' } }] };
  expect(marksOf(refusal).map(({ name }) => name)).toEqual([`${flight.summary.type}: no`]);
});

it('an empty block travels with its letter and colour once it has a rival', async () => {
  const { frame } = (await openScenario('equivocating-primary', 12)).at;
  const [flight] = frame.inFlight;
  const inFlight = [{ ...flight, summary: { ...flight.summary, digest: 'ee', hollow: true } }];
  const contested = [{ slot: 1, byView: true, digest: 'ee', letter: 'B', rank: 1 }];
  expect(marksOf({ ...frame, inFlight })).toMatchObject([{ letter: null, hollow: true }]);
  expect(marksOf({ ...frame, inFlight, contested })).toMatchObject([
    { letter: 'B', colour: 'valueB', hollow: false },
  ]);
});

it('a delayed message is named differently from the others of its type', async () => {
  const { engine, at } = await openScenario('first-light');
  const round = good(await engine.move(at.frame.cursor, { kind: 'round' }));
  const message = round.frame.inFlight[0].id;
  const { frame } = good(await engine.intervene(round.frame.cursor, { do: 'delay', message, byMs: 60 }));
  expect(marksOf(frame).filter(({ name }) => name !== 'PRE-PREPARE')).toMatchObject([
    { id: message, shortName: 'delayed' },
  ]);
});
