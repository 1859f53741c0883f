/** What a lesson computes when `beside:` compares two runs, and the letters of its local views. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../test/support/course.ts';
import { withBoard } from '../../../session/board/board-of.ts';
import { visibleFrame } from '../../../session/local-view/visible.ts';
import { beatsOf } from '../lessons/model/cues.ts';
import { readScript } from '../script/model/lines.ts';
import { playLines } from '../script/service/script-state.ts';

const step = async (...lines) => (await playLessonText(['# Pairs', '## Step', ...lines].join('\n')))[0];
const run = (...lines) => ['scenario: first-light', ...lines, 'until: c0 is answered'];
const compare = async (...lines) =>
  (await step(...lines, 'beside: previous run', 'say: Both.')).shot.beside.compared;
const FAST = 'with: {"network": {"delayMs": 2}}';

it('finds the inbox equal for a crashed and a slow replica, and draws what is true', async () => {
  const { verdict, runs } = await compare(
    ...run('do: crash R3'),
    ...run('do: slow R3 to R0, R1, R2 by 5000 ms'),
    'view: R1',
  );
  const ends = runs.map((moments) => moments.at(-1));
  expect(verdict).toEqual({ kind: 'equal' });
  expect(ends.map(({ replicas }) => replicas[3])).toEqual([
    { id: 3, fault: 'down', value: null },
    { id: 3, fault: 'slow', value: 'A' },
  ]);
  expect(ends[0].inbox).toEqual(ends[1].inbox);
  expect(ends[0].inbox.at(-1)).toMatchObject({ type: 'COMMIT', value: 'A', senders: [0, 2], count: 2 });
  expect(runs[1].map(({ replicas }) => replicas[1])).toContainEqual({
    id: 1,
    fault: null,
    value: 'A',
    isUndecided: true,
  });
  expect(runs[1][0].inbox).toEqual([]);
});

it('gives the balances of each run at the viewer, if the lesson shows accounts', async () => {
  const pay = (payee) => [
    'scenario: bank',
    'show: ring and accounts',
    `do: pay 100 USD from account 1 to account ${payee} by c0`,
    'until: c0 is answered',
  ];
  const { runs } = await compare(...pay(2), ...pay(3), 'view: R1');
  expect(runs.map((moments) => moments.at(-1).balances.map(({ now }) => Number.parseFloat(now)))).toEqual([
    [0, 100, 0],
    [0, 0, 100],
  ]);
});

it('calls a replica slow whose messages a rule delays', async () => {
  const { runs } = await compare(...run(), ...run('do: delay every message from R3 by 5000 ms'), 'view: R1');
  expect(runs[1].at(-1).replicas.map(({ fault }) => fault)).toEqual([null, null, null, 'slow']);
});

it('does not call inboxes equal whose times differ', async () => {
  const early = (...lines) => ['scenario: first-light', ...lines, 'until: R1 gets PRE-PREPARE'];
  expect((await compare(...early(), ...early(FAST), 'view: R1')).verdict).toEqual({ kind: 'other times' });
});

it('names the first difference, also if one inbox is only shorter', async () => {
  const { verdict } = await compare(...run('do: crash R3'), ...run('do: crash R2'), 'view: R1');
  expect(verdict).toMatchObject({ kind: 'different', shared: 1, first: [{ from: 2 }, { from: 3 }] });
  const shorter = await compare('scenario: first-light', ...run(), 'view: R1');
  expect(shorter.verdict).toMatchObject({ shared: 0, first: [null, { type: 'PRE-PREPARE' }] });
});

it('gives two payments different letters, although each is the first of its run', async () => {
  const pay = (amount) => run('with: no load', `do: pay ${amount} USD from account 1 to account 2 by c0`);
  const { runs, verdict, key } = await compare(...pay(10), ...pay(20), 'view: R1');
  expect(runs.map((moments) => moments.at(-1).inbox[0].value)).toEqual(['B', 'A']);
  expect(key.map(({ letter, words }) => [letter, /\d+/.exec(words)[0]])).toEqual([
    ['A', '20'],
    ['B', '10'],
  ]);
  expect(verdict).toMatchObject({ kind: 'different', shared: 0 });
});

it('measures each run from the start of its diagram, with the timers that ran out', async () => {
  const later = run('until: R1 gets PRE-PREPARE', 'show: diagram from here');
  const { runs } = await compare(...run('do: crash R0'), ...later);
  expect(runs.map(({ duration }) => duration)).toEqual([820_000, 60_000]);
  expect(runs[0].marks).toContainEqual({ kind: 'timer', lane: 0, times: [0, 300_000] });
  expect(runs[0].marks).toContainEqual({ kind: 'down', lane: 1, times: [0, 820_000] });
  expect(runs[1].arrows[0]).toMatchObject({ type: 'PREPARE', times: [0, 20_000], value: 'A' });
});

it('keeps the other run until "none"', async () => {
  const played = await step(
    ...run(),
    ...run(),
    'beside: previous run | Old | New',
    'say: One.',
    'say: Two.',
    'beside: none',
    'say: Three.',
  );
  expect(beatsOf(played).map(({ beside }) => beside && [beside.title, beside.ownTitle])).toEqual([
    ['Old', 'New'],
    ['Old', 'New'],
    null,
  ]);
});

it('lets one answer stand beside the run that it replaced', async () => {
  const own = [...run(FAST), 'beside: previous run'].map((line) => `  ${line}`);
  const { shot, answers } = await step(
    ...run(),
    'show: diagram',
    'say: Slow.',
    'ask: Faster?',
    '- Yes.',
    ...own,
    '- No.',
    'right if: time < 100',
    'explain: So.',
  );
  expect([shot.beside, answers[1].shot.beside]).toEqual([null, null]);
  expect(answers[0].shot.beside.compared.runs.map(({ duration }) => duration)).toEqual([100_000, 10_000]);
});

it('reports a missing run or label with its line', async () => {
  await expect(compare(...run())).rejects.toThrow(/scenario:.*line 5/);
  await expect(
    step(...run(), 'say: One.', ...run(), 'beside: previous run | Old', 'say: Two.'),
  ).rejects.toThrow(/two labels.*line 8/);
});

it('keeps the waiting in a single diagram if the text is about it', async () => {
  const played = await step(
    ...run('do: crash R0'),
    'show: diagram',
    'say: R1 leads.',
    'say: The client waited.',
  );
  expect(beatsOf(played).map(({ focus }) => focus.linearUntil)).toEqual([undefined, 820_000]);
});

it('keeps the letter of a value that the viewer holds, and names no other', async () => {
  const lines = ['# Cut', 'scenario: first-light', 'do: isolate R3', 'until: c0 is answered'].join('\n');
  const { run, cursor } = await playLines(readScript(lines).head.lines, null, {});
  const letters = (replica, keepsLetters) => {
    const frame = visibleFrame({ run, replica, hidesLiar: false, keepsLetters }, run.frame(cursor));
    return withBoard(run, frame).board.key.map(({ letter }) => letter);
  };
  expect([letters(2, true), letters(3, true), letters(2, false)]).toEqual([['A'], [], ['a']]);
});

it('leaves a replica its own letters in a file that names one', async () => {
  const keeps = async (letter) =>
    (await step(...run(), 'view: R1', `focus: R1; ${letter}`, 'say: So.')).shot.keepsLetters;
  expect([await keeps('A'), await keeps('a')]).toEqual([true, false]);
});

it('keeps the local view of an open question beside an earlier step', async () => {
  const question = ['ask: How many are down?', 'answer: number of who is down', 'explain: One.'];
  const second = ['## Two', ...run('do: crash R3'), 'view: R1', 'beside: One', 'say: Look.', ...question];
  const text = ['# Pairs', '## One', ...run(), 'say: Look.', ...second].join('\n');
  const [, { shot, answers }] = await playLessonText(text);
  expect(shot).toMatchObject({ viewer: 1, beside: { compared: null } });
  expect(answers[0].shot.beside.compared.kind).toBe('inbox');
});
