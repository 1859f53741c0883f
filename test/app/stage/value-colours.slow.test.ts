/** In real runs, a value has one colour on messages, replicas and the board, and no colour tells a secret. */

import { describe, expect, it, onTestFinished } from 'vitest';
import { valueColour } from '../../../src/app/format/value-colours.ts';
import { createLetterLookup } from '../../../src/app/format/values.ts';
import { heldColour } from '../../../src/app/stage/glyphs/votes.ts';
import type { MessageMark } from '../../../src/app/stage/messages/mark.ts';
import { hideBoardAnswers } from '../../../src/app/store/hooks/hide-answers.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import type { Board } from '../../../src/session/frames/board.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { placeMarks } from '../../support/app/place-marks.ts';
import { framesOf, tellingOf } from '../../support/app/ring-words.ts';
import { loadFiles, template, unload } from '../../support/cli/custom-protocols.ts';
import { lessons, playLessonText } from '../../support/course.ts';
import { good, openScenario } from '../../support/pages.ts';
import { samplePacks } from '../../support/runs/sample.ts';
import { everyNth } from '../../support/suite.ts';

function layoutOf(frame: Frame) {
  return stageLayout(frame.replicas.length, frame.clients.length, 650, 450);
}

function marksOf(frame: Frame): readonly MessageMark[] {
  const still = { styles: new Map(), selected: null, focus: null, stepped: false };
  return placeMarks({
    ...still,
    frame,
    layout: layoutOf(frame),
    time: frame.at,
    letters: createLetterLookup(frame),
  });
}

function lettersOn(board: Board | undefined): readonly (string | undefined)[] {
  if (board === undefined) return [];
  const boxes = 'blocks' in board ? board.blocks : board.rows.flatMap(({ cells }) => cells);
  return boxes.map(({ letter }) => letter);
}

function listColours(frame: Frame) {
  const withoutNeutral = (colours: readonly string[]) => colours.filter((colour) => colour !== 'neutral');
  return {
    messages: withoutNeutral(marksOf(frame).map(({ colour }) => colour)),
    replicas: withoutNeutral(frame.replicas.map((replica) => heldColour(replica, tellingOf(frame)))),
    board: withoutNeutral(lettersOn(frame.board).map((letter) => valueColour(frame, letter))),
  };
}

it.each(samplePacks.map((pack) => [pack.definition.id, pack.scenarios[0]?.id ?? '']))(
  '%s shows a value in one colour on messages, replicas and the board',
  async (_, id) => {
    const { engine } = await openScenario(id);
    const frames = await framesOf(engine, 120, 2);
    const seen = frames.map(listColours);
    const isShared = ({ messages, board }: (typeof seen)[number]) =>
      messages.some((message) => board.includes(message));
    expect(seen.some(isShared)).toBe(true);
    expect(seen.some(({ replicas, board }) => replicas.some((replica) => board.includes(replica)))).toBe(
      true,
    );
    for (const frame of frames)
      for (const { id, letter, colour, quiet } of marksOf(frame)) {
        if (!quiet) expect(colour).toBe(valueColour(frame, letter));
        if (frame.inFlight.find((flight) => flight.id === id)?.summary.digest === null)
          expect(colour).toBe('neutral');
      }
  },
);

describe('a liar', () => {
  it('sends two colours, and the fork is two colours on ring and board', async () => {
    const frames = await framesOf((await openScenario('fork-two-colluders')).engine, 53);
    const sentBy = (frame: Frame) => ({
      ...frame,
      inFlight: frame.inFlight.filter(({ from }) => from === 0),
    });
    expect(frames.some((frame) => new Set(listColours(sentBy(frame)).messages).size === 2)).toBe(true);
    const { replicas, board } = listColours(frames.find(({ broken }) => broken) as Frame);
    expect([new Set(replicas), new Set(board)]).toEqual(Array(2).fill(new Set(['valueA', 'valueB'])));
  });

  it('is not given away by colour to a replica that knows one value', async () => {
    const { engine } = await openScenario('fork-two-colluders');
    const frames = await framesOf(engine, 30, 2);
    let hidden = 0;
    for (const truth of frames)
      for (const viewer of truth.replicas.keys()) {
        const frame = good(await engine.setLocalView(viewer, truth.cursor));
        if (frame.contested.length > 0) continue;
        hidden += listColours(truth).board.length > 0 ? 1 : 0;
        expect(listColours(frame)).toEqual({ messages: [], replicas: [], board: [] });
        expect(frame.letters).toEqual({});
      }
    expect(hidden).toBeGreaterThan(10);
  });

  it.each([1, 2, 5, 8])(
    'that is hidden by seed %i shows no colour without its capital letter',
    async (seed) => {
      const engine = createEngine();
      const session = { scenario: 'hidden-liar', seed, commands: [] };
      good(await engine.open({ kind: 'json', value: { version: 1, session } }, 'inline'));
      const { cursor } = good(await engine.move(0, { kind: 'event', target: 40 })).frame;
      for (let at = 0; at <= cursor; at += 4)
        for (const viewer of [0, 1, 2, 3]) {
          const frame = good(await engine.setLocalView(viewer, at));
          const known = frame.contested.map(({ letter }) => valueColour(frame, letter));
          const { messages, replicas, board } = listColours(frame);
          expect(messages).toEqual([]);
          expect(known).toEqual(expect.arrayContaining([...replicas, ...board]));
        }
    },
  );
});

it('all to all colours every link, and a proposal only those of its leader', async () => {
  const { engine } = await openScenario('fault-free');
  good(await engine.restart({ replicas: 10 }));
  const frames = await framesOf(engine, 20);
  const linksOf = (type: string): number[] =>
    frames.map((frame) => {
      const inFlight = frame.inFlight.filter(({ summary }) => summary.type === type && summary.slot === 1);
      return marksOf({ ...frame, inFlight }).reduce(
        (sum, { colour, count }) => sum + (colour === 'valueA' ? count : 0),
        0,
      );
    });
  expect(Math.max(...linksOf('PRE-PREPARE'))).toBe(9);
  expect(Math.max(...linksOf('PREPARE'))).toBeGreaterThan(60);
});

it('a user’s protocol, which names no views, colours its proposals and votes', async () => {
  const { id } = await loadFiles({ 'my-protocol.ts': template });
  onTestFinished(unload);
  const frames = await framesOf((await openScenario(`${id}-first`)).engine, 40);
  const seen = new Set(frames.flatMap(marksOf).map(({ name, colour }) => `${name} ${colour}`));
  expect([...seen]).toEqual(
    expect.arrayContaining(['PROPOSE valueA', 'VOTE valueA', 'VOTE valueB', 'REQUEST neutral']),
  );
  expect(frames.flatMap((frame) => listColours(frame).replicas)).toContain('valueA');
});

it.each(
  everyNth(
    lessons.filter(({ number }) => /^[1-4]\.[13]$/.test(number)),
    4,
  ),
)('an open question of $id has the same colours before and after its answer is known', async ({ text }) => {
  const asked = (await playLessonText(text)).filter(({ question }) => question !== null);
  expect(asked).not.toEqual([]);
  for (const { shot } of asked) {
    const engine = createEngine();
    good(await engine.open({ kind: 'json', value: shot.session }, 'inline'));
    await engine.move(0, { kind: 'event', target: shot.to });
    const frame = good(await engine.setLocalView(shot.viewer, shot.to));
    // The run is known beyond the question, as it is after Back.
    await engine.move(shot.to, { kind: 'event', target: shot.to + 20 });
    expect(listColours(good(await engine.frame(shot.to)))).toEqual(listColours(frame));
    // A replica's colour repeats what the board says while it asks.
    const { board, contested } = frame;
    const shown = [
      ...lettersOn(board && hideBoardAnswers(board)),
      ...[...(board?.key ?? []), ...contested].map(({ letter }) => letter),
    ];
    expect(shown.map((letter) => valueColour(frame, letter))).toEqual(
      expect.arrayContaining(listColours(frame).replicas),
    );
  }
});
