/** A solved challenge leads to something that the learner is ready for. */
import { beforeEach, expect, it } from 'vitest';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { mergeChallengeProgress, noteGame, noteRepair } from '../challenges/ui/challenge-progress.ts';
import { listedChallenges } from '../challenges/ui/contents.ts';
import { linkAfter } from '../challenges/ui/next.ts';
import { listedLessons } from '../path/ui/contents.ts';
import { noteOutcome } from '../path/ui/lesson-progress.ts';

beforeEach(() => void newStorage());

const challengeAfter = (id) =>
  listedChallenges.find((next) => linkAfter(id).hash === `#/challenge/${next.id}`);

it('stays with the protocol while no lesson is finished', () => {
  expect(challengeAfter('fork-with-two')).toMatchObject({ protocol: 'pbft', level: 'easy' });
  for (const { id, protocol } of listedChallenges)
    expect(challengeAfter(id)?.protocol ?? protocol, id).toBe(protocol);
});

it('leads from bank to bank, and then back to the ending', () => {
  expect(challengeAfter('harbour-bank').id).toBe('orchard-bank');
  const banks = ['orchard-bank', 'summit-bank'];
  for (const id of banks) noteGame(id, { seed: 1, turns: [], hints: 0 }, { liars: 1, moves: 2 });
  expect(challengeAfter('harbour-bank').id).toBe('orchard-bank');
  for (const id of banks) noteRepair(id);
  expect(linkAfter('harbour-bank').hash).toBe('#/learn/core/end');
});

it('leads to a lesson, until that of another challenge is finished', () => {
  const solved = listedChallenges.filter(({ protocol }) => protocol === 'pbft').map(({ id }) => id);
  mergeChallengeProgress({ solved, games: [] });
  expect(linkAfter('stop-progress').hash).toBe('#/lesson/one-decision');
  const { steps } = listedLessons.find(({ id }) => id === 'election');
  for (const { id } of steps) noteOutcome({ lesson: 'election' }, id, true);
  expect(challengeAfter('stop-progress').id).toBe('split-the-vote');
});
