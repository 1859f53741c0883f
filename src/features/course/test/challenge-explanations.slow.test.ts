/** How a challenge explains a try: the event and its moment, the way back, the narrator, and a win. */

import { expect, it } from 'vitest';
import { coursePage, good } from '../../../../test/support/app/course.ts';
import { challenge, solutionOf } from '../../../../test/support/challenges.ts';
import { goldenWords } from '../../../../test/support/golden-words.ts';
import { column, gridAt } from '../../../../test/support/runs/grids.ts';
import { createEngine } from '../../../engine/engine.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import { rulesId } from '../challenges/model/versions.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { playTurns } from '../challenges/service/search.ts';
import { afterTurn } from '../challenges/service/turns.ts';
import { challengeCalls } from '../challenges/ui/calls.ts';
import { playOn, replaceTurns, showGame, takeTurn } from '../challenges/ui/game.ts';
import { getClipPlayer } from '../picture/ui/clip-player.ts';

const says = goldenWords();
const engine = createEngine();

const FILE = `# Lose a payment
scenario: proving-ground
with: bug no-commit-phase
with: {"workload": {"count": 1}}
until: R0 sends PRE-PREPARE
show: ring and accounts
task: Pay twice.
end: 1000 ms
wait: 1000 ms
liars: 1
par: 5 moves
success: Done.
## Acts
- Drop
  for: all
  do: drop PREPARE to {it}
- Cut
  for: all
  do: isolate {it}
- Time out
  for: all
  do: time out {it}
- Hide
  for: all
  do: make {it} hide-certificate
## Adversary
- Alice pays again.
  if: c0 is answered
  do: pay 100 USD from account 1 to account 3 by c1 with nonce 0
## Goal
- Tom is paid
  once: c0 is answered
- Susan is paid
  now: R1 has paid account 3
`;
const TO_THE_END = ['Wait', 'Wait'];
const ATTACK = ['Deliver', 'R1: Drop', 'R2: Drop', ...Array(5).fill('Deliver'), 'R3: Cut', 'R0: Hide'];
const WIN = [...ATTACK, 'R1: Time out', 'Wait'];
const DECISION = ['- {who decides}', 'when: somebody decides', 'let: then = time', 'explain: {then}'];

function file(...items: string[][]): string {
  return `${FILE}## Explanations\n${items.map((lines) => lines.join('\n  ')).join('\n')}`;
}

const present = async (text: string, turns: string[]) =>
  good(await challengeCalls(engine).presentChallenge(text, undefined, turns));

it('finds an event inside a Wait, and leads back to the last delivery before it', async () => {
  const text = file([...DECISION, 'point: Decided: {who decides} >= {quorum}']);
  const { shot, event } = (await present(text, ['R3: Cut', ...TO_THE_END])).answer;
  expect(event).toEqual({ name: 'R0, R1 and R2', ms: 40, turns: ['R3: Cut', 'Deliver'] });
  expect([shot.caption, shot.point.length]).toEqual(['60', 1]);
  expect((await present(text, [...event.turns, 'Deliver'])).shot.to).toBe(shot.to);
});

it.each([
  ['if: c1 is answered and time > then', true],
  ['if: moves > 0', false],
  ['missed: 1', false],
  ['missed: 2', true],
  ['point: why R1 sends NEW-VIEW', true],
])('an explanation with "%s" fits: %s', async (line, fits) => {
  const { answer } = await present(file([...DECISION, line], ['- other', 'explain: other']), TO_THE_END);
  expect([answer.shot.caption, answer.shot.point]).toEqual([fits ? '60' : 'other', undefined]);
});

it('the page stops at a hopeless event, and the player can play on or go back', async () => {
  expect((await present(file(DECISION), ['Wait'])).answer).toBeNull();
  const page = coursePage();
  const challenge = readChallenge({ id: 'own', text: file([...DECISION, 'hopeless: yes']) });
  const told = good(await showGame(page, { challenge, turns: ['Wait'], hints: 0 }));
  await getClipPlayer(page).finish();
  expect(page.store.getState().frame).toMatchObject({ at: 60_000, names: { clients: { c0: 'Alice' } } });
  expect(told.standing.outcome).toBeNull();
  const later = await takeTurn(page, await playOn(page, told), 'Deliver');
  expect(later.answer).toBeNull();
  const back = await replaceTurns(page, later, told.answer.event.turns);
  expect(back.answer).toBeNull();
  expect((await takeTurn(page, back, 'Deliver')).answer.event).toEqual(told.answer.event);
  getClipPlayer(page).close();
});

it('a new try forgets the events of the last one', async () => {
  const text = file([...DECISION, 'hopeless: yes']);
  expect((await present(text, [...TO_THE_END, 'Next try'])).answer).toBeNull();
});

it('explanations are no part of the rules', () => {
  expect(rulesId(readChallenge({ text: file(DECISION) }))).toBe(rulesId(readChallenge({ text: FILE })));
});

it('the narrator tells an unforeseen try', async () => {
  const { answer } = await present(FILE, ['R3: Cut', ...TO_THE_END]);
  expect(answer).toMatchObject({ line: null, event: null });
  says(answer.shot.caption);
});

it('a file without the section keeps the sentence of its goal, and its whole picture', async () => {
  const text = `${FILE.replace('show: ring and accounts\n', '')}  explain: No.`;
  expect(await present(text, TO_THE_END)).toMatchObject({ answer: null, shot: { focus: null } });
  expect((await present(FILE, [])).shot.focus.unused).toContain('hashes');
});

it.each(['R0: Cut', 'R2: Drop'])('the move "%s" is described as a whole', async (move) => {
  says((await present(FILE, ['Deliver', move])).move);
});

it('a win says who has the money', async () => {
  says((await present(FILE, WIN)).balances);
});

it('a win counts the asset that was paid', async () => {
  const bitcoin = challenge('pay-twice');
  says((await present(bitcoin.text, (await solutionOf(bitcoin)).turns)).balances);
});

it('the board shows what a liar has reported, and who has refused a payment that others made', async () => {
  let game = await beginGame(readChallenge({ text: FILE }));
  for (const turn of WIN) game = await afterTurn(game, turn);
  const { run, cursor } = game.scene;
  expect(gridAt(run, cursor).key.map(({ refusedAt }) => refusedAt)).toEqual([
    [1, 2],
    [0, 3],
  ]);
  const report = run.recording
    .slice(0, cursor)
    .find(({ sent }) => sent.some(({ from, message }) => from === 0 && message.type === 'VIEW-CHANGE'));
  expect(column(gridAt(run, report.index + 1), 'carries over')[0].text).toBe('nothing');
});

it.each(['when: pigs fly', 'missed: 3', 'hopeless: yes', 'do: crash R1', 'if: pigs fly'])(
  'the mistake "%s" shows when the file opens',
  async (line) => {
    says(
      (await challengeCalls(engine).playChallenge(file(['- it', 'explain: No.', line]), undefined, []))
        .problem,
    );
  },
);

it('leads back to before the move that has caused the event, from where the try can be won', async () => {
  const { text } = challenge('lose-a-transfer');
  const drops = ['R0', 'R1', 'R2'].map((name) => `${name}: Drop every PREPARE to it in view 0`);
  const waits = Array(3).fill('Wait');
  const { event } = (await present(text, [...drops, 'Deliver', 'Deliver', 'R3: Cut it off', ...waits]))
    .answer;
  expect(event.turns).toEqual(drops.slice(0, 2));
  const rest = ['Deliver', 'Deliver', 'Deliver', 'R3: Cut it off', 'R2: Hide what it has prepared', ...waits];
  expect(
    (await challengeCalls(engine).playChallenge(text, undefined, [...event.turns, ...rest])).outcome,
  ).toBe('solved');
});

it('keeps the good moves if the player has only failed to prevent the event', async () => {
  const { text } = challenge('left-behind');
  const turns = ['Deliver', 'R1: Drop every PROPOSE from it', ...Array(5).fill('Wait')];
  expect((await present(text, turns)).answer.event.turns.slice(0, 2)).toEqual(turns.slice(0, 2));
});

it('does not blame a move that the solution needs too', async () => {
  const bank = challenge('summit-bank');
  const moves = ['Propose A to R3', 'Propose A to R2', 'R2: Drop every COMMIT to it in view 0'];
  const waits = Array(6).fill('Wait');
  const { turns } = await playTurns(await beginGame(bank), [...moves, ...waits]);
  expect((await present(bank.text, turns)).answer.event.turns.slice(0, 3)).toEqual(moves);
});
