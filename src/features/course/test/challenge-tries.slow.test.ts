/** Seeded tries of the built-in challenges get true answers, and different failures get different ones. */
import { expect, it } from 'vitest';
import { challenge, challenges } from '../../../../test/support/challenges.ts';
import { everyNth, isSoak } from '../../../../test/support/suite.ts';
import { type PlayedTry, playTries } from '../../../../test/support/tries.ts';
import { checkClauses } from '../../../../test/support/try-sentences.ts';
import type { TryAnswer } from '../challenges/model/presentation.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { runRehearsal } from '../challenges/service/play-solution.ts';
import type { GameState } from '../challenges/service/state.ts';

const TRIES = isSoak ? 20 : 4;
const sample = [...new Set([challenge('lose-a-transfer'), ...everyNth(challenges, 6)])];

const EMPTY_BLANK = /(^|[.?!] )nobody|[{}]|undefined|NaN/;
const WRONG_NUMBER = /(^|\. )((R\d+, )*R\d+ and R\d+ (was|is|has)|R\d+ (were|are|each))\b/;

function expectTrue(text: string, { scene, turns }: GameState, moment = scene.cursor): void {
  const where = `${turns.join('; ')}: ${text}`;
  const clauses = checkClauses(text, scene.run, [moment, scene.cursor]);
  expect
    .soft(
      clauses.filter(({ isTrue }) => !isTrue),
      where,
    )
    .toEqual([]);
  expect.soft(text, where).not.toMatch(EMPTY_BLANK);
  expect.soft(text, where).not.toMatch(WRONG_NUMBER);
}

function expectTrueAnswer({ shot, event }: TryAnswer, game: GameState): void {
  expectTrue(shot.caption, game, shot.to);
  expect.soft(shot.from).toBeLessThanOrEqual(shot.to);
  expect.soft(event?.name ?? '').not.toMatch(/\bnobody\b/);
}

/** Two tries that miss no common item of the goal have surely failed for different reasons. */
function missSameItem(one: GameState, other: GameState): boolean {
  return one.ticks.some((tick, index) => tick !== 'done' && other.ticks[index] !== 'done');
}

it.for(sample)('the tries of $id get true answers of their own', { timeout: 600_000 }, async (file) => {
  const tries: PlayedTry[] = [];
  for await (const played of playTries(file, TRIES)) tries.push(played);
  for (const { game, answer, early, balances } of tries) {
    const where = game.turns.join('; ');
    if (game.outcome === 'solved') expectTrue(`${balances} ${game.says}`, game);
    if (game.outcome === 'failed') expect.soft(answer, where).not.toBeNull();
    if (answer) expectTrueAnswer(answer, game);
    if (early) {
      expectTrueAnswer(early.answer, early.game);
      expect.soft(game.outcome, `${where} was called hopeless`).toBe('failed');
    }
  }
  const failed = tries.filter(({ game }) => game.outcome === 'failed');
  for (const one of failed)
    for (const other of failed.filter(({ game }) => !missSameItem(game, one.game)))
      expect
        .soft(other.answer?.shot.caption, `${one.title} and ${other.title}`)
        .not.toBe(one.answer?.shot.caption);
  const explanations = new Set(tries.flatMap(({ answer }) => answer?.line ?? []));
  expect(explanations.size).toBeGreaterThanOrEqual(isSoak ? 2 : 1);
});

it('each misconception of the homework is defeated by another event', async () => {
  const homework = challenge('lose-a-transfer');
  const events = new Set<string>();
  for await (const { answer } of playTries(homework, 0)) if (answer) events.add(answer.event.name);
  expect(events.size).toBe(homework.misconceptions.length);
});

it('the check tells true clauses from false ones', async () => {
  const { run, cursor } = (await runRehearsal(await beginGame(challenge('lose-a-transfer')))).scene;
  const check = (text: string) => checkClauses(text, run, [cursor]).map(({ isTrue }) => isTrue);
  expect(check('R0 and R1 paid Tom. R2 decided A. Susan has not been paid.')).toEqual([true, true, true]);
  for (const lie of [
    'R1 paid Susan',
    'Only R1 paid Tom',
    'R2 crashed',
    'Tom has 7 USD at R0',
    'Nobody paid Tom',
  ])
    expect(check(lie), lie).toContain(false);
});
