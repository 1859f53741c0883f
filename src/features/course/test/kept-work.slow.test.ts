/** A student's solution outlasts new tries, other runs, and the teacher's corrections of the file. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { coursePage, good } from '../../../../test/support/app/course.ts';
import { challenge, solutionOf } from '../../../../test/support/challenges.ts';
import { QUIET, solvedHandIn } from '../../../../test/support/custom-challenge.ts';
import { findReleased, challenges as released } from '../../../../test/support/released.ts';
import { type PackagePart, serialiseWork, withGame } from '../../teaching/sites/model/work.ts';
import { withEarlierWork } from '../../teaching/sites/ui/corrected.ts';
import { reportTo } from '../../teaching/sites/ui/report.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import type { HandIn } from '../challenges/model/hand-in.ts';
import { handInsInLinks } from '../challenges/model/hand-in-link.ts';
import { seedOfName } from '../challenges/model/seed.ts';
import { judge } from '../challenges/service/judge.ts';
import { challengeCalls } from '../challenges/ui/calls.ts';
import { mergeChallengeProgress, noteGame, solvedChallenges } from '../challenges/ui/challenge-progress.ts';
import {
  type GameView,
  openGame,
  openSolution,
  restoreRule,
  startAgain,
  takeTurn,
} from '../challenges/ui/game.ts';
import { bestHandIn, claimGame, findUnclaimedSolution } from '../challenges/ui/own-work.ts';
import { player } from '../challenges/ui/student.ts';
import { EndingScreen } from '../pages/ui/ending.tsx';
import { customId } from '../path/model/custom-file.ts';
import { setProgressStorage } from '../path/ui/stored.ts';

const SOLUTION = ['R1: Crash', 'R2: Crash', 'Wait'];
const CORRECTED = {
  hint: QUIET.replace("isn't", 'is not'),
  title: QUIET.replace('No quorum left', 'Too few'),
  'title and time': QUIET.replace('No quorum left', 'No Quorum Left!').replace(/400 ms/g, '500 ms'),
};
const HARDER = QUIET.replace('## Acts', '- R3 is down\n  now: R3 is down\n## Acts');

const page = coursePage();
const challengeOf = (text: string) => readChallenge({ id: customId(text), text });

beforeEach(() => {
  const stored = new Map<string, string>();
  setProgressStorage({
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, text) => stored.set(key, text),
  });
  Object.assign(player, { name: 'Ada', site: null });
});

async function play(text: string, turns: readonly string[] = [], seed?: number): Promise<GameView> {
  let game = good(await openGame(page, challengeOf(text), seed));
  for (const turn of turns)
    game = good(await (turn === 'Start again' ? startAgain(page, game) : takeTurn(page, game, turn)));
  return game;
}

async function movesIn(handIn: HandIn | null, text: string): Promise<number | undefined> {
  const grade = handIn && (await judge(handIn, challengeOf(text)));
  return grade?.ok ? grade.value.score?.moves : undefined;
}

describe('in the browser', () => {
  it('the name chooses the run, and its best solution is handed in after worse and open tries', async () => {
    const game = await play(QUIET, [...SOLUTION, 'Start again', 'R3: Crash', ...SOLUTION, 'Start again']);
    expect([game.seed, game.turns]).toEqual([seedOfName('Ada', 'No quorum left'), []]);
    expect(await movesIn(bestHandIn(game, ' ada'), QUIET)).toBe(2);
    expect(bestHandIn(game, 'Bob')).toBeNull();
  });

  it('better practice runs do not take its place', async () => {
    await play(QUIET, ['R3: Crash', ...SOLUTION]);
    for (let seed = 0; seed < 6; seed++)
      noteGame(customId(QUIET), { seed, turns: SOLUTION, hints: 0 }, { liars: 0, moves: 2 });
    expect(await movesIn(bestHandIn(await play(QUIET, [], 9), 'Ada'), QUIET)).toBe(3);
  });

  it('a saved game continues with the earlier text of a built-in challenge', async () => {
    const { id, text, handIn } = findReleased(released, 'pay-twice', 4);
    const { seed, turns } = handIn.handIn;
    noteGame(id, { seed, turns, hints: 0 });
    const game = await openGame(page, challenge(id));
    expect(game).toMatchObject({ turns, challenge: { text }, standing: { outcome: 'solved' } });
  });

  it('an open try is handed in if nothing is solved', async () => {
    const handIn = bestHandIn(await play(QUIET, ['R1: Crash']), 'Ada')?.handIn;
    expect(handIn).toMatchObject({ turns: ['R1: Crash'], verdict: 'not solved' });
  });

  it('the solved game of an earlier release is kept before another run replaces it', async () => {
    const [id, seed] = [customId(QUIET), seedOfName('Ada', 'No quorum left')];
    mergeChallengeProgress({ solved: [id], games: [{ id, game: { seed, turns: SOLUTION, hints: 1 } }] });
    expect(await movesIn(bestHandIn(await play(QUIET, [], 9), 'Ada'), QUIET)).toBe(3);
  });

  it.each(Object.entries(CORRECTED))('a link with a corrected %s opens as solved', async (_, text) => {
    await play(QUIET, [...SOLUTION, 'Start again']);
    const game = await play(text);
    expect([game.standing.outcome, solvedChallenges().at(-1)]).toEqual(['solved', customId(text)]);
    expect(await movesIn(bestHandIn(game, 'Ada'), text)).toBe(2);
  });

  it('a solution that misses the corrected goal does not count', async () => {
    await play(QUIET, SOLUTION);
    expect([(await play(HARDER)).turns, solvedChallenges()]).toEqual([[], [customId(QUIET)]]);
  });
});

describe('on a shared computer, where all play the same run', () => {
  const text = QUIET.replace(/^seed:.*\n/m, '');

  it('a solution that Ada has handed in is hers, also after a reload and a new try', async () => {
    claimGame(await play(text, SOLUTION), 'Ada');
    expect(bestHandIn(await play(text), 'Bob')).toBeNull();
    const empty = await play(text, ['Start again']);
    expect(bestHandIn(empty, 'Bob').handIn).toMatchObject({ turns: [], verdict: 'not solved' });
    expect(findUnclaimedSolution(empty, 'Bob')).toBeUndefined();
    expect(await movesIn(bestHandIn(empty, ' ada'), text)).toBe(2);
  });

  it.each([
    ['the same', SOLUTION, 2],
    ['a worse', ['R3: Crash', ...SOLUTION], 3],
  ])('Bob keeps %s solution that he finds himself', async (_, turns, moves) => {
    claimGame(await play(text, SOLUTION), 'Ada');
    claimGame(await play(text, ['Start again', ...turns]), 'Bob');
    const empty = await play(text, ['Start again']);
    expect(await movesIn(bestHandIn(empty, 'Bob'), text)).toBe(moves);
    expect(await movesIn(bestHandIn(empty, 'Ada'), text)).toBe(2);
  });

  it('a solution that nobody has handed in counts only once it is on the screen again', async () => {
    const empty = await play(text, [...SOLUTION, 'Start again']);
    expect(bestHandIn(empty, 'Bob').handIn).toMatchObject({ turns: [], verdict: 'not solved' });
    const opened = await openSolution(page, empty, findUnclaimedSolution(empty, 'Bob'));
    expect(await movesIn(bestHandIn(opened, 'Bob'), text)).toBe(2);
  });
});

it('a bank is finished once it is repaired, and stays repaired after a reload', async () => {
  const bank = challenge('harbour-bank');
  const mainLink = () =>
    /primary" href="([^"]+)/.exec(renderToStaticMarkup(createElement(EndingScreen, { id: 'core' })))[1];
  const robbed = await takeTurn(page, good(await openGame(page, bank)), ...(await solutionOf(bank)).turns);
  expect([solvedChallenges(), mainLink()]).toEqual([[bank.id], '#/challenge/harbour-bank']);
  expect(good(await openGame(page, bank)).repair).toBeUndefined();
  const { repair } = good(await restoreRule(page, robbed));
  expect(good(await openGame(page, bank)).repair).toEqual(repair);
  expect(mainLink()).toBe('#/challenge/orchard-bank');
});

describe('on a course site', () => {
  const NONE = { lessons: {}, solved: [], handIns: [] };
  const partOf = (text: string): PackagePart => ({ id: customId(text), asks: null });

  async function solvedData(): Promise<Record<string, string>> {
    const { text } = serialiseWork([partOf(QUIET)], withGame(NONE, await solvedHandIn(QUIET, 's1'), true));
    return { 'cmi.suspend_data': text, 'cmi.core.score.raw': '100', 'cmi.core.lesson_status': 'passed' };
  }

  /** Opens a package. The site's data change in place. */
  async function open(
    data: Record<string, string>,
    texts: readonly string[],
    lessons: readonly PackagePart[] = [],
  ) {
    const parts = [...lessons, ...texts.map(partOf)];
    const get = (name: string) => (name === 'cmi.core.student_id' ? 's1' : (data[name] ?? ''));
    const send = (values: object) => Object.assign(data, values) === data;
    const replay = async (text, seed, turns) => {
      const standing = await challengeCalls(page.engine).playChallenge(text, seed, turns);
      return 'problem' in standing ? null : standing;
    };
    const update = (work) => withEarlierWork(work, parts, texts.map(challengeOf), replay);
    await reportTo({ get, send, isReachable: async () => true }, parts, update, 'package');
  }

  const resultIn = (data: Record<string, string>) => [
    data['cmi.core.score.raw'],
    data['cmi.core.lesson_status'],
  ];
  const handInsIn = (data: Record<string, string>) =>
    handInsInLinks(data['cmi.suspend_data']).map(({ value }) => value);

  it.each(Object.entries(CORRECTED))('a package with a corrected %s keeps the solution', async (_, text) => {
    const data = await solvedData();
    for (const visit of [1, 2]) {
      await open(data, [text]);
      if (visit === 1) expect((await play(text)).standing.outcome).toBe('solved');
      else await play(text, ['Start again', 'Deliver']);
      expect(resultIn(data)).toEqual(['100', 'passed']);
      expect(handInsIn(data)).toMatchObject([{ handIn: { challenge: customId(text) } }]);
      expect(await movesIn(handInsIn(data)[0], text)).toBe(2);
    }
  });

  it('a solution that no longer solves stays with its score, and counts again for the first package', async () => {
    const data = await solvedData();
    await open(data, [HARDER]);
    await play(HARDER, ['Deliver']);
    expect([resultIn(data), solvedChallenges()]).toEqual([['100', 'passed'], []]);
    await open(data, [QUIET]);
    expect(solvedChallenges()).toEqual([customId(QUIET)]);
  });

  it('the answers of a corrected lesson move only to the one lesson that has their steps', async () => {
    const lesson = (id: string, ...asks: boolean[]) => ({ id, asks });
    const migrateWork = async (...lessons: PackagePart[]) => {
      const data = { 'cmi.suspend_data': 'own-a:sr' };
      await open(data, [], lessons);
      return data['cmi.suspend_data'];
    };
    expect(await migrateWork(lesson('own-b', false, true), lesson('own-c', true, false))).toBe('own-b:sr');
    expect(await migrateWork(lesson('own-b', false, true), lesson('own-c', false, true))).toBe('own-a:sr');
    expect(await migrateWork(lesson('election', false, true))).toBe('own-a:sr');
  });
});

// The next test file shares these modules.
afterEach(() => {
  setProgressStorage(null);
  Object.assign(player, { name: '', site: null });
});
