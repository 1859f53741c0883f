/** A challenge on the page: the picture follows the turns, and the browser keeps the game. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { coursePage, good } from '../../../../test/support/app/course.ts';
import { challenge, challenges, gradeFile, solutionOf } from '../../../../test/support/challenges.ts';
import { hiddenLiar } from '../../../core/scenario/hidden.ts';
import { rulesId } from '../challenges/model/versions.ts';
import {
  challengeProgress,
  mergeChallengeProgress,
  noteGame,
  savedProgress,
  solvedChallenges,
} from '../challenges/ui/challenge-progress.ts';
import { loadEarlierTexts } from '../challenges/ui/earlier.ts';
import {
  createHandIn,
  isPredictionRight,
  openGame,
  runToEnd,
  scoreWithHints,
  startAgain,
  takeTurn,
  undo,
  withNextHint,
  withoutLastOutcome,
  withPrediction,
} from '../challenges/ui/game.ts';
import { getClipPlayer } from '../picture/ui/clip-player.ts';

const releasedFork = (await loadEarlierTexts(challenge('fork-with-two'))).at(-1);
const stored = new Map<string, string>();

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('localStorage', {
    getItem: (key) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
});
afterEach(() => vi.unstubAllGlobals());

/** A new page, as after a restart of the browser. */
async function playing(id: string, seed?: number, file = challenge(id)) {
  const page = coursePage();
  let game = good(await openGame(page, file, seed));
  const others = {
    Undo: undo,
    'Run to the end': runToEnd,
    'Start again': startAgain,
    Hint: async () => withNextHint(game),
  };
  const play = async (...turns: string[]) => {
    for (const turn of turns) game = good(await (others[turn] ?? takeTurn)(page, game, turn));
    await getClipPlayer(page).finish();
    return game;
  };
  return { play, now: () => page.store.getState() };
}

it('shows each turn, takes it back, and survives an impossible one', async () => {
  const { play, now } = await playing('stop-progress');
  const { standing } = await play('R1: Crash', 'Deliver');
  expect([now().frame.cursor, now().frame.replicas[1].status]).toEqual([standing.cursor, 'crashed']);
  expect(await play('R1: Crash')).toMatchObject({
    turns: ['R1: Crash', 'Deliver'],
    aside: { problem: expect.any(String) },
  });
  expect(scoreWithHints(await play('Undo', 'Undo')).moves).toBe(0);
  expect([now().frame.at, now().frame.replicas[1].status]).toEqual([0, 'up']);
});

it('shows a payment as skipped where its client’s next request came first', async () => {
  const { play, now } = await playing('fork-with-two', 1, releasedFork);
  await play('R1: Lie to R3', 'R0: Lie to R3', ...Array(8).fill('Deliver'));
  const { rows, key } = now().frame.board;
  expect(rows[3].end.balance).toBe('100 USD');
  expect(rows[3].cells.filter(({ isRefused }) => isRefused).map(({ letter }) => letter)).toEqual(['B', 'A']);
  expect(key[0]).toMatchObject({ letter: 'A', skipped: 'outdated' });
});

it('continues a saved game under the rules that it began with, until the player starts again', async () => {
  await (await playing('fork-with-two', 1, releasedFork)).play('R0: Lie to R3', 'Deliver');
  const { play } = await playing('fork-with-two');
  const resumed = await play('Deliver');
  expect(resumed.challenge).toBe(releasedFork);
  expect(createHandIn(resumed, 'Ada').handIn.rules).toBe(rulesId(releasedFork));
  expect((await play('Start again')).challenge).toBe(challenge('fork-with-two'));
});

it('comments on a fork as it happens, and both sides spend the money', async () => {
  const { play, now } = await playing('fork-with-two', 1);
  expect((await play('R1: Lie to R3', 'R0: Lie to R3')).standing.comment).toBeNull();
  expect((await play('Deliver', 'Deliver')).standing.comment).toContain('R3');
  expect((await play('Wait')).standing.outcome).toBe('solved');
  const { rows, key } = now().frame.board;
  expect(rows.slice(2).flatMap(({ cells }) => cells.flatMap(({ letter }) => letter ?? []))).toEqual([
    'A',
    'B',
  ]);
  expect(key.filter(({ refused, skipped }) => refused ?? skipped)).toEqual([]);
});

it('plays a turn, and tells its result only afterwards', async () => {
  const page = coursePage();
  const start = good(await openGame(page, challenge('stop-progress')));
  const game = await takeTurn(page, start, 'Wait');
  expect(page.store.getState().frame.cursor).toBe(start.standing.cursor);
  expect([withoutLastOutcome(game).standing.ms, game.standing.ms > 0]).toEqual([0, true]);
});

it('keeps the tries that count over a new start and a restart, and counts no try twice', async () => {
  const first = await playing('break-with-one');
  await first.play('R1: Lie to R2', 'Wait', 'Start again', 'R0: Lie to R1', 'Start again', 'Deliver');
  const { play } = await playing('break-with-one');
  expect((await play('R1: Lie to R2', 'Wait')).standing.outcome).toBe('again');
  expect((await play('Start again', 'Wait')).standing.outcome).toBe('failed');
  const game = await play('Start again', 'R0: Lie to R3', 'Wait', 'Start again', 'R2: Lie to R0', 'Wait');
  expect(await gradeFile(createHandIn(game, 'Ada'))).toMatchObject({
    solved: true,
    score: { liars: 1, moves: 3 },
  });
});

it('charges each hint once, also after a new start, and keeps the best score', async () => {
  const { play } = await playing('fork-with-two');
  const solution = ['R1: Lie to R3', 'R0: Lie to R3', 'Wait'];
  await play('Hint', 'Hint', 'Hint', 'Start again', ...solution);
  expect(savedProgress('fork-with-two').best).toEqual({ liars: 2, moves: 4 });
  await play('Start again', ...solution, 'Start again', 'Hint', ...solution);
  expect([savedProgress('fork-with-two').best.moves, solvedChallenges()]).toEqual([2, ['fork-with-two']]);
});

it('begins a game once, though its first turn names the seed that it got', async () => {
  const { play } = await playing('stop-progress');
  const { words } = (await play()).standing;
  expect((await play('R1: Crash')).standing.words).toBe(words);
});

it('begins anew for another seed, and if the saved turns no longer fit the file', async () => {
  await (await playing('stop-progress', 7)).play('R1: Crash');
  expect(await (await playing('stop-progress')).play()).toMatchObject({ seed: 7, turns: ['R1: Crash'] });
  expect(await (await playing('stop-progress', 8)).play()).toMatchObject({ seed: 8, turns: [] });
  noteGame('stop-progress', { seed: 42, turns: ['R1: Fly'], hints: 0 });
  expect((await (await playing('stop-progress')).play()).turns).toEqual([]);
});

it.each([0, 1, 2, 3])('three answers convict R%i, and nothing shows it before it is named', async (liar) => {
  const seed = Array.from({ length: 40 }, (_, at) => at).find(
    (candidate) => hiddenLiar(candidate, 4) === liar,
  );
  const { play, now } = await playing('name-the-liar', seed);
  const first = await play('Wait', 'R2: Ask what it was told', `R${liar}: Accuse it`);
  expect(first.turns).toHaveLength(2);
  const { standing } = await play(...[0, 1].map((id) => `R${id}: Ask what it was told`));
  // The table names values in the order of the evidence.
  const known = first.standing.evidence.statements;
  expect(standing.evidence.statements.slice(0, known.length)).toEqual(known);
  expect((await play(`R${(liar + 1) % 4}: Accuse it`)).standing.outcome).toBeNull();
  expect(now().frame.replicas.map(({ behaviour }) => behaviour)).not.toContain('equivocate');
  expect((await play(`R${liar}: Accuse it`)).standing.outcome).toBe('solved');
  expect(now().frame.replicas[liar].behaviour).toBe('equivocate');
});

it('reads the released list of solved challenges, and merges progress from elsewhere', () => {
  stored.set('quorumscope.challenges.1', '["stop-progress", 7]');
  stored.set('quorumscope.games.1', '[{"id": "broken"}, null]');
  const game = (...turns: string[]) => ({ seed: 1, turns, hints: 0 });
  noteGame('a', game('Wait', 'Wait'), { liars: 1, moves: 2 });
  mergeChallengeProgress('nonsense');
  mergeChallengeProgress({ solved: ['b'], games: [{ id: 'a', game: game(), best: { liars: 0, moves: 9 } }] });
  const solutions = [{ ...game('Wait', 'Wait'), score: { liars: 1, moves: 2 } }];
  expect(challengeProgress()).toEqual({
    solved: ['stop-progress', 'a', 'b'],
    games: [{ id: 'a', game: game('Wait', 'Wait'), best: { liars: 0, moves: 9 }, solutions }],
  });
});

it('runs to the end with one press, and the hand-in counts', async () => {
  const { play } = await playing('stop-progress');
  const game = await play('R2: Crash', 'R3: Crash', 'Run to the end');
  expect(await gradeFile(createHandIn(game, 'Ada'))).toMatchObject({ solved: true, score: { moves: 2 } });
});

it('marks a prediction once the challenge is solved', async () => {
  const { seed, turns } = await solutionOf(challenge('name-the-liar'));
  const { play } = await playing('name-the-liar', seed);
  const open = withPrediction(await play(), true);
  const solved = await play(...turns);
  const games = [open, solved, withPrediction(solved, true), withPrediction(solved, false)];
  expect(games.map(isPredictionRight)).toEqual([null, null, false, true]);
  expect(challenges.filter(({ text, answer }) => /^question:/m.test(text) && !answer)).toEqual([]);
});

it.each([
  ['Pay Susan, in secret', 'Pay Tom', 'Ignore the public chain', 'Wait'],
  ['Pay Tom', 'Pay Susan, in secret', 'Ignore the public chain', 'Wait'],
  ['Pay Susan, in secret', 'Wait', 'Pay Tom', 'Ignore the public chain'],
])('the secret chain pays Susan after "%s" and "%s"', async (...opening) => {
  const { play } = await playing('take-it-back');
  const { standing } = await play(...opening, ...Array(7).fill('Wait'), 'Show your blocks', 'Run to the end');
  expect(standing.outcome).toBe('solved');
  // The miner need not be ahead when it pays Tom.
  expect(standing.says).not.toContain('ahead');
});
