/** The stories of the page of rollups: what follows from each decision, in dollars. */
import { expect, it } from 'vitest';
import { known } from '../../../assembly/known.ts';
import { runScenario } from '../../../assembly/run.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { playCase } from '../game/cases.ts';
import { type RollupGame, startGame } from '../game/game.ts';
import { createGameCache } from '../service/game-cache.ts';
import type { RollupChoice, RollupConclusion, RollupSide } from '../text/rollup.ts';
import type { RollupLie } from '../text/stories.ts';

/** Plays to the end. Takes a wanted choice where there is one, and else agrees exactly with what is true. */
function playOn(game: RollupGame, wanted: readonly RollupChoice[]): void {
  while (game.moment.end === null) {
    const { choices, searches } = game.moment;
    const middle = searches.at(-1)?.middle;
    const able = choices[0] === 'right' && middle?.sequencer !== middle?.watcher ? 'wrong' : choices[0];
    game.choose(choices.find((choice) => wanted.includes(choice)) ?? able ?? 'next');
  }
}

type Ending = readonly [RollupSide, RollupLie, readonly RollupChoice[], RollupConclusion, string];

/** What sequencer, watcher and Alice gain, and what is burned, in USD. */
const endings: readonly Ending[] = [
  ['watcher', 'false-root', [], 'caught', '-10000 5000 0 5000'],
  ['watcher', 'false-root', ['rest'], 'caught', '-10000 5000 0 5000'],
  ['watcher', 'false-root', ['trust'], 'unwatched', '15000 0 -15000 0'],
  ['watcher', 'false-root', ['right'], { answer: 'right', step: 6 }, '15250 -500 -15000 250'],
  ['watcher', 'false-root', ['wrong'], { answer: 'wrong', step: 4 }, '15250 -500 -15000 250'],
  ['watcher', 'hidden-data', [], 'caught', '-10000 5000 0 5000'],
  ['watcher', 'hidden-data-validium', [], 'caught', '-10000 5000 0 5000'],
  ['watcher', 'hidden-data-validium', ['trust'], 'unwatched', '15000 0 -15000 0'],
  ['watcher', 'skipped-message', [], 'powerless', '0 0 0 0'],
  ['watcher', 'silence', [], 'powerless', '0 0 0 0'],
  ['watcher', 'outdated-judge', [], 'blind', '15250 -500 -15000 250'],
  ['watcher', 'simulated-proof', [], 'honest', '0 0 0 0'],
  ['watcher', 'simulated-proof-one-liar', ['trust'], 'unproved', '-10000 0 0 10000'],
  ['sequencer', 'simulated-proof-two-liars', [], 'bribed', '15000 0 -15000 0'],
  ['sequencer', 'false-root', [], 'caught', '-10000 5000 0 5000'],
  ['sequencer', 'false-root', ['admit'], 'caught', '-10000 5000 0 5000'],
  ['sequencer', 'false-root', ['invent'], 'caught', '-10000 5000 0 5000'],
  ['sequencer', 'hidden-data-validium', ['show'], 'caught', '-9750 4500 0 5250'],
  ['sequencer', 'hidden-data-validium', ['hide'], 'caught', '-10000 5000 0 5000'],
  ['sequencer', 'outdated-judge', [], 'blind', '15250 -500 -15000 250'],
  ['sequencer', 'outdated-judge', ['admit'], 'caught', '-10000 5000 0 5000'],
];

it.each(endings)('the %s, %s, %j: %j', (side, lie, wanted, moral, gained) => {
  const game = startGame(lie, side, 8);
  playOn(game, wanted);
  const { end } = game.moment;
  const { sequencer = 0n, watcher = 0n, alice = 0n } = end?.gains ?? {};
  const amounts = [sequencer, watcher, alice, end?.burned ?? 0n].map((amount) => Number(amount) / 1e6);
  expect([end?.moral, amounts.join(' ')]).toEqual([moral, gained]);
});

it('each answer halves the stretch, until the unsigned payment is left', () => {
  const game = startGame('false-root', 'watcher', 1_000);
  playOn(game, []);
  const { searches, reached } = game.moment;
  const lengths = searches.map(({ low, high }) => high.step - low.step);
  expect(lengths).toEqual([1000, 500, 250, 125, 62, 31, 15, 8, 4, 2, 1]);
  expect(searches.at(-1)?.last).toMatchObject({ from: 'alice', to: 'sequencer', isSigned: false });
  // The batch was taken back.
  expect(reached).toEqual({ receipt: 0 });
});

it.each([0, 1, 2, 3, 4, 5])('a challenger whose answer %i is wrong loses, and is told so', (mistaken) => {
  const game = startGame('false-root', 'watcher', 64);
  let mistake = null;
  for (let answers = 0; game.moment.end === null;) {
    const { choices, searches } = game.moment;
    if (choices[0] !== 'right') {
      game.choose(choices[0]);
      continue;
    }
    const { sequencer, watcher, step } = searches.at(-1).middle;
    const isMistaken = answers++ === mistaken;
    const answer = (sequencer === watcher) !== isMistaken ? 'right' : 'wrong';
    if (isMistaken) mistake = { answer, step };
    game.choose(answer);
  }
  expect(game.moment.end.moral).toEqual(mistake);
});

it('what an answer means is said once, also when several follow each other', () => {
  const game = startGame('false-root', 'watcher', 8);
  for (const choice of ['next', 'challenge', 'right'] as const) game.choose(choice);
  expect(game.moment.events).toEqual([{ did: 'halve', step: 4, isAgreed: true }]);
  game.choose('rest');
  expect(game.moment.events).toEqual([{ did: 'halve', step: 5, isAgreed: false }]);
});

it('a withdrawal is paid after the time for challenges', () => {
  const game = startGame('skipped-message', 'watcher', 8);
  playOn(game, []);
  expect(game.moment.events).toContainEqual({ did: 'pay', to: 'alice', amount: 5_000_000_000n });
  const { posted = 0, final = 0, paid = 0 } = game.moment.reached;
  expect([final - posted, paid - final]).toEqual([20, 0]);
});

it('replicas order the same story, and it starts at the time that is named', async () => {
  const game = startGame('false-root', 'watcher', 8);
  playOn(game, ['wrong']);
  const checked = validateScenario(game.runWith('pbft'), known);
  if (!checked.ok) throw new Error(checked.problem);
  const { commands, everyMs } = checked.value.workload;
  expect(commands[game.startsAt / everyMs / 1_000]?.transactions).toBe(8);
  const { clients, verdicts } = await runScenario(checked.value, commands);
  expect(clients).toMatchObject({ accepted: commands.length, rejections: [] });
  expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});

it('side by side: only a proof shortens the wait, and only a validium can hide a theft', () => {
  const kinds = ['rollup', 'validium', 'simulated-validity'] as const;
  expect(kinds.map((kind) => playCase(kind, 'honest').paid)).toEqual([20, 20, 5]);
  expect(kinds.map((kind) => playCase(kind, 'hidden').end.gains.alice)).toEqual([0n, 0n, 0n]);
  expect(kinds.map((kind) => playCase(kind, 'unasked').end.gains.alice)).toEqual([0n, -15_000_000_000n, 0n]);
});

it('the same choices give the same moment, whichever game was played before', async () => {
  const story = { lie: 'false-root', side: 'watcher' } as const;
  const [table, choices] = [createGameCache(8), ['challenge', 'wrong'] as const];
  const fresh = await createGameCache(8).story({ ...story, choices });
  for (const before of [[], ['trust'], [...choices, 'rest']] as const) {
    await table.story({ ...story, choices: before });
    expect(await table.story({ ...story, choices })).toEqual(fresh);
  }
});

it('the two roots of a batch show the theft as two balances of Alice', () => {
  const game = startGame('false-root', 'watcher', 8);
  game.choose('next');
  const { alice = {}, sequencer = '', watcher = '' } = game.moment.searches.at(-1)?.high ?? {};
  expect((alice[watcher] ?? 0n) - (alice[sequencer] ?? 0n)).toBe(15_000_000_000n);
});
