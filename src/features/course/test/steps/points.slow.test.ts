/** What a lesson computes for `point:`, and the points that it refuses. */
import { describe, expect, it } from 'vitest';
import { stripShare } from '../../../../../test/support/app/point-strip.ts';
import { playLessonText } from '../../../../../test/support/course.ts';
import { needsStrip } from '../../lessons/model/cues.ts';

const step = async (...lines) => (await playLessonText(['# Points', '## Step', ...lines].join('\n')))[0];
const point = async (...lines) => (await step(...lines, 'say: Look.')).shot.point;
const parts = async (...lines) => (await point(...lines)).flatMap((explanation) => explanation.parts);

const PAID = [
  'scenario: first-light',
  'let: before = balance of account 1 at R0',
  'do: crash R3',
  'until: c0 is answered',
];
const STUCK = ['scenario: first-light', 'do: crash R2, R3', 'until: 150 ms pass'];
const FORKED = ['scenario: fork-two-colluders', 'until: agreement is broken'];

describe('a recorded reason', () => {
  it('is that of the named event, also if the replica has acted since', async () => {
    const [prepared] = await point(...PAID, 'point: why R1 sends COMMIT');
    const [count] = prepared.parts;
    expect(count).toMatchObject({ form: 'count', voters: [0, 1, 2], needed: 3 });
    expect(count.label).toContain('PREPARE');
    expect(prepared.names[count.value]).toBe('A');
    expect(await point(...PAID, 'point: why R1 applies pbft/prepared')).toEqual([prepared]);
    expect((await parts(...PAID, 'point: why R1 decides'))[0].label).toContain('COMMIT');
  });

  it('names what a replica misses, and why only if the whole run is shown', async () => {
    const missing = async (...lines) => (await parts(...STUCK, ...lines, 'point: why R0 waits'))[0].missing;
    expect(await missing()).toEqual([2, 3].map((from) => ({ from, cause: 'crashed' })));
    expect(await missing('view: R0')).toEqual([{ from: 2 }, { from: 3 }]);
  });

  it('shows that only liars are in both quorums of a fork', async () => {
    expect(await parts(...FORKED, 'point: why agreement is broken')).toMatchObject([
      { form: 'quorums', shared: [0, 1], liars: [0, 1] },
    ]);
  });
});

describe('a relation', () => {
  it('is a change with its before, and takes an outcome', async () => {
    const change = 'point: Before: {before} USD becomes Now: {balance of account 1 at R0} USD';
    expect(await point(...PAID, change, 'point: so it has paid')).toMatchObject([
      {
        parts: [
          {
            form: 'change',
            before: { label: 'Before', text: '100 USD' },
            after: { label: 'Now', text: '75 USD' },
          },
        ],
        outcome: 'it has paid',
        names: {},
      },
    ]);
  });

  it('draws a letter as a chip, a log as chips, and nothing as an empty place', async () => {
    const paidTwice = [...PAID, 'do: pay 1 USD from account 1 to account 2', 'until: R0 has executed slot 2'];
    const line = 'point: {value of slot 1 at R0} != {log of R0}';
    expect(await parts(...paidTwice, line, 'point: {nothing} != {value of slot 2 at R0}')).toEqual([
      {
        form: 'comparison',
        left: { value: 'A' },
        relation: '≠',
        right: { log: [{ value: 'A' }, { value: 'B' }] },
      },
      { form: 'comparison', left: { value: null }, relation: '≠', right: { value: 'B' } },
    ]);
  });

  it('counts only the votes for the named letter', async () => {
    const votes = (letter) => `point: Votes for ${letter}: {who sends COMMIT for ${letter}} >= {quorum}`;
    const run = [
      'scenario: first-light',
      'until: everybody decides',
      'do: crash R2',
      'do: pay 1 USD from account 1 to account 2',
      'until: everybody has executed slot 2',
    ];
    expect(await parts(...run, votes('A'), votes('B'))).toMatchObject([
      { form: 'count', value: 'A', voters: [0, 1, 2, 3], needed: 3 },
      { form: 'count', value: 'B', voters: [0, 1, 3], needed: 3 },
    ]);
  });

  it('finds who is in both groups, and marks no liar in a local view', async () => {
    const groups = 'point: Liars: {who lies} overlaps Others: {R1, R2}';
    expect(await parts(...FORKED, groups)).toMatchObject([{ shared: [1], liars: [0, 1] }]);
    expect(await parts(...FORKED, 'view: R2', groups)).toMatchObject([{ shared: [1], liars: [] }]);
  });
});

describe('the place of a point', () => {
  const GROUPS = 'point: Up: {who is up} overlaps Leader: {who leads}';
  const MONEY = 'point: {before} USD becomes {balance of account 1 at R0} USD';
  const LOGS = 'point: {log of R0} = {log of R1}';

  it.each([
    ['ring', GROUPS, { groups: [{ members: [0, 1, 2] }, { members: [0] }], isOnRows: false, boxed: [] }],
    ['board', GROUPS, { groups: [{}, {}], isOnRows: true, boxed: [] }],
    ['both', 'point: Copies: {who holds A} >= {quorum}', { groups: [{ needed: 3 }], isOnRows: true }],
    ['diagram', GROUPS, { groups: [], boxed: [{ form: 'quorums' }] }],
    ['ring', MONEY, { boxed: [{ form: 'change' }] }],
    ['ring and accounts', MONEY, { groups: [], boxed: [] }],
    ['ring', LOGS, { boxed: [{ form: 'comparison' }] }],
    ['both', LOGS, { groups: [], boxed: [] }],
  ])('in the picture "%s", of "%s"', async (show, line, expected) => {
    expect(await point(...PAID, `show: ${show}`, line)).toMatchObject([expected]);
  });

  it.each([GROUPS, MONEY, LOGS])('is the strip for a written outcome of "%s"', async (line) => {
    const plain = await step(...PAID, 'show: both', line, 'say: Look.');
    const { shot } = await step(...PAID, 'show: both', line, 'point: so it has paid', 'say: Look.');
    expect(needsStrip(shot)).toBe(true);
    expect(stripShare(shot)).toBeGreaterThan(stripShare(plain.shot));
  });

  it('leaves the board in the picture', async () => {
    const { shot } = await step(...PAID, 'show: both', MONEY, 'focus: A in slot 1 at R1', 'say: Look.');
    expect(shot.focus.marks['cell 1 slot 1']).toBe(true);
  });

  it('is nowhere for a reason from a view that the replica has left', async () => {
    const run = ['scenario: first-light', 'until: c0 is answered', 'do: crash R0'];
    const change = ['do: pay 1 USD from account 1 to account 2', 'until: R1 sends NEW-VIEW'];
    const line = 'point: why R1 decides';
    expect(await point(...run, line)).toMatchObject([{ groups: [{ needed: 3 }] }]);
    expect(await point(...run, ...change, line)).toMatchObject([{ groups: [], boxed: [], conclusion: '' }]);
  });
});

it('gives the point of a step to the answers that share its run, and not to the question', async () => {
  const { shot, answers } = await step(
    'scenario: first-light',
    'say: Look.',
    'ask: Will it pay?',
    ...['- Yes', '  right if: c0 is answered'],
    ...['- No', '  right if: c0 waits', '  until: 1 ms pass'],
    ...['- Perhaps', '  right if: c0 waits', '  point: Up: {who is up} >= {quorum}'],
    'until: c0 is answered',
    'point: why R1 decides',
    'explain: It has paid.',
  );
  expect(
    [shot, ...answers.map((answer) => answer.shot)].map((told) => told.point?.[0].parts[0].voters.length),
  ).toEqual([undefined, 3, undefined, 4]);
});

it('refuses the point of a step if no answer would draw it', async () => {
  const answers = ['Yes', 'No'].flatMap((label) => [`- ${label}`, '  until: 1 ms pass']);
  const lines = [
    'scenario: first-light',
    'say: Look.',
    'ask: Will it wait?',
    ...answers,
    'right if: c0 waits',
  ];
  await expect(step(...lines, 'explain: It waits.', 'point: {n} = {99}')).rejects.toThrow('at line 12');
});

it.each([
  ['a false comparison', PAID, 'point: {before} = {balance of account 1 at R0}'],
  ['a change that did not happen', STUCK, 'point: {n} becomes {n}'],
  ['a change from an invented value', PAID, 'point: {7} becomes {n}'],
  ['a count without a clear threshold', PAID, 'point: Up: {who is up} > {2}'],
  ['a quorum that was not reached', STUCK, 'point: Votes: {who sends PREPARE} >= {quorum}'],
  ['groups that do not overlap', STUCK, 'point: Up: {who is up} overlaps Down: {who is down}'],
  ['groups that do overlap', STUCK, 'point: Up: {who is up} avoids Leader: {who leads}'],
  ['an event that did not happen', STUCK, 'point: why R0 decides'],
  ['the wait of a crashed replica', STUCK, 'point: why R3 waits'],
  ['a fork that did not happen', PAID, 'point: why agreement is broken'],
  ['the reason of another replica in a local view', [...PAID, 'view: R0'], 'point: why R1 decides'],
  ['two fixed values', PAID, 'point: {1} < {2}'],
  ['a side without a value', PAID, 'point: many > {quorum}'],
  ['a group that is a number', PAID, 'point: Up: {who is up} overlaps All: {n}'],
  ['a sentence', PAID, 'point: Everybody agrees.'],
  ['an outcome without a relation', PAID, 'point: so it has paid'],
  ['a long label', PAID, `point: ${'long '.repeat(20)}: {n} > {f}`],
  ['a point beside a card', [...PAID, 'card: REPLY'], 'point: {n} > {f}'],
  ['a fifth line', [...PAID, ...Array(4).fill('point: {n} > {f}')], 'point: {n} > {f}'],
])('refuses %s with its line', async (_, run, line) => {
  await expect(point(...run, line)).rejects.toThrow(`at line ${run.length + 3}`);
});
