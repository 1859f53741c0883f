/** The search for attacks on Raft. */

import { expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import {
  expectGuidedAttack,
  expectSameAsPlainSearch,
  expectShortest,
  expectSilent,
} from '../../../../../test/support/search/searches.ts';
import { after, openScene, sending, startHarness } from '../../../../../test/support/search/situations.ts';
import * as adversary from '../../../../explore/attack/adversary.ts';

const says = goldenWords();

it.each([
  ['small-majority', 'raft/majority-stored', 'expire'],
  ['vote-forgotten', 'raft/vote-once', 'expire deliver crash recover expire'],
])('the exhaustive search finds the shortest attack on %s', (bug, verdict, acts) =>
  expectShortest(`protocol=raft&bug=${bug}`, verdict, acts),
);

it.each([
  ['protocol=raft&timeouts=0', 'whole-space'],
  ['protocol=raft', null],
])('the exhaustive search is silent without a bug, and says what it saw: %s', async (query, ended) => {
  says(await expectSilent(query, ended));
});

it('the exhaustive search sees all that a plain one sees', () =>
  expectSameAsPlainSearch('protocol=raft&requests=1&timeouts=2', 6));

it('the guided search finds an attack that needs the bug', () =>
  expectGuidedAttack('protocol=raft&bug=vote-kept'));

it('the adversary lets a client reach a replica that it could not reach', async () => {
  const cuts = [0, 1, 2].map((to) => ({ do: 'cut', from: 'c0', to }) as const);
  const scene = await sending(await openScene('protocol=raft&requests=1'), 'VOTE', cuts);
  const { inFlight: flying } = await sending(scene, 'REQUEST', adversary.retryRequest(scene));
  expect(flying.filter(({ from }) => from === 'c0')).toHaveLength(1);
});

it('the adversary isolates a leader before anybody hears its entry', async () => {
  const first = await sending(await openScene('protocol=raft'), 'APPEND-ENTRIES');
  const second = await sending(first, 'APPEND-ENTRIES', adversary.isolateSpeaker(first));
  const [before, later] = [first, second].map(({ inFlight: flying }) => flying.at(-1)?.from);
  expect(later).not.toBe(before);
});

it('an expired timer fires now, and not again at its own time', async () => {
  const events = await after(await startHarness('raft'), { do: 'expire', replica: 2, timer: 'election' });
  const fired = events.filter(
    (event) => event.kind === 'replica' && event.input.kind === 'timer' && event.input.timer === 'election',
  );
  expect(fired).toMatchObject([{ replica: 2, at: 1_000 }]);
});
