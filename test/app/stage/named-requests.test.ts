/** Where the order of two requests is the puzzle, the ring shows their names and their order. */

import { expect, it } from 'vitest';
import { letterOfRequest } from '../../../src/app/format/values.ts';
import { replicaLines } from '../../../src/app/stage/glyphs/replica-lines.ts';
import { actsAsLeader } from '../../../src/app/stage/glyphs/roles.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import type { Challenge } from '../../../src/features/course/challenges/model/challenge.ts';
import { challengeCalls } from '../../../src/features/course/challenges/ui/calls.ts';
import { loadEarlierTexts } from '../../../src/features/course/challenges/ui/earlier.ts';
import { good } from '../../support/app/course.ts';
import { challenge } from '../../support/challenges.ts';

async function play({ text }: Challenge, turns: string[], seed?: number) {
  const engine = createEngine();
  const game = good(await challengeCalls(engine).playChallenge(text, seed, turns));
  const { frame } = good(await engine.open({ kind: 'json', value: game.session }, 'inline', game.cursor));
  return { game, frame };
}

it('names the requests, and lists them at each replica in their order of arrival', async () => {
  const [released] = await loadEarlierTexts(challenge('nobody-numbers'));
  const { frame } = await play(released, ['R2: Hold back the request of c0']);
  const names = frame.inFlight.map((flight) => `${flight.from} ${letterOfRequest(frame, flight)}`);
  expect(new Set(names)).toEqual(new Set(['c0 A', 'c1 B']));
  const context = { frame, slot: 1, letters: new Map() };
  const orders = frame.replicas.map((replica) => replicaLines(replica, context)[0]?.forms.at(-1));
  expect(orders).toEqual(['A, B', 'A, B', 'B, A', 'A, B']);
});

it('shows no leader where nobody proposes', async () => {
  const { frame } = await play(challenge('nobody-numbers'), []);
  expect(frame.replicas.filter(actsAsLeader)).toEqual([]);
  expect(frame.board.rows.filter(({ leads }) => leads)).toEqual([]);
});

it.each([1, 2, 3, 4, 5])('the evidence of seed %i uses the letters of the ring', async (seed) => {
  const asked = [0, 1, 2, 3].map((id) => `R${id}: Ask what it was told`);
  const { game, frame } = await play(
    challenge('name-the-liar'),
    ['Deliver', 'Deliver', 'Deliver', ...asked],
    seed,
  );
  const onRing = frame.board.key.map(({ letter }) => letter);
  expect(onRing).not.toEqual([]);
  expect(game.evidence.statements.map(({ letter }) => letter)).toEqual(expect.arrayContaining(onRing));
});
