/** `sim grade` replays hand-ins, and `sim play` a challenge file. */
import { expect, it } from 'vitest';
import { sim } from '../../../../../test/support/cli/fake-cli.ts';

const own = `# Mine
scenario: proving-ground
task: Crash R2.
par: 1 move
end: 100 ms
success: Done.
## Goal
- R2 is down
  now: R2 is down
## Acts
- Crash
  for: all
  do: crash {it}
## Solution
move: R2: Crash
## Misconception: any replica will do
move: R1: Crash
`;

const FORK = ['R1: Lie to R3', 'R0: Lie to R3', 'Wait'];

function handIn(name: string, challenge: string, turns: readonly string[] = []): string {
  const played = { seed: 42, turns, hints: 0, predictions: { possible: true }, verdict: 'solved' };
  return JSON.stringify({ version: 2, handIn: { name, challenge, ...played } });
}

const crashes = [1, 2].map((replica) => ({ atMs: 0, do: 'crash', replica }));
const released = JSON.stringify({
  version: 1,
  handIn: {
    name: 'Cy',
    challenge: 'stop-progress',
    attempts: [{ seed: 1, commands: crashes }],
    verdict: 'solved',
  },
});

it('prints one line per file, and exits with 1 when one is not solved', async () => {
  const files = {
    ada: handIn('Ada', 'fork-with-two', FORK),
    bob: handIn('Bob', 'fork-with-two'),
    cy: released,
  };
  const { code, out, err } = await sim(['grade', 'ada', 'bob', 'cy'], files);
  expect(
    out
      .split('\n')
      .slice(0, 4)
      .map((line) => line.split(/ {2,}/).slice(0, 5).join(' | ')),
  ).toEqual([
    'name | challenge | replayed | claimed | predicted possible',
    'Ada | fork-with-two | solved | solved | yes',
    'Bob | fork-with-two | not solved | solved | yes',
    'Cy | stop-progress | solved | solved | -',
  ]);
  expect([code, err]).toEqual([1, '']);
  const json = await sim(['grade', '--json', 'ada'], files);
  const row = { file: 'ada', name: 'Ada', challenge: 'fork-with-two', solved: true, claimed: 'solved' };
  const more = { because: expect.any(String), possible: true, score: { liars: 2, moves: 2 }, version: 2 };
  expect([json.code, JSON.parse(json.out)]).toMatchObject([0, [{ ...row, ...more }]]);
});

it('grades the others when one file is broken, and says what is wrong with it', async () => {
  const files = { 'x.json': '{}', ada: handIn('Ada', 'fork-with-two'), 'own.json': handIn('Bob', 'own-1') };
  const { code, out, err } = await sim(['grade', 'x.json', 'ada', 'no.json', 'own.json'], files);
  expect(out).toContain('Ada');
  expect(err).toMatch(/the key.*x\.json\n.*submission.*no\.json\n.*"own-1".*own\.json\n$/);
  expect(code).toBe(2);
});

it('keeps a name on its line, so that nobody can write lines of the table', async () => {
  const forged = 'Eve\nBob  fork-with-two  solved\u001b[2A\u202eno';
  const { out } = await sim(['grade', 'eve.json'], { 'eve.json': handIn(forged, 'fork-with-two') });
  expect(out.split('\n').filter((line) => line.startsWith('Bob'))).toEqual([]);
  const json = await sim(['grade', '--json', 'eve.json'], { 'eve.json': handIn(forged, 'fork-with-two') });
  expect([json.out.includes('\u202e'), JSON.parse(json.out)[0].name]).toEqual([false, forged]);
  expect(out).toContain('Eve Bob  fork-with-two  solved [2A no');
});

it('grades by a teacher’s file alone, so no solution of another challenge counts', async () => {
  const files = {
    own,
    ada: handIn('Ada', 'own-1', ['R2: Crash']),
    bob: handIn('Bob', 'fork-with-two', FORK),
  };
  const args = ['grade', '--json', '--challenge', 'own', 'ada', 'bob', 'cy'];
  const { out } = await sim(args, { ...files, cy: released });
  expect(JSON.parse(out).map(({ solved }) => solved)).toEqual([true, false, false]);
  const broken = await sim(args, { ...files, own: own.replace('crash {it}', 'kill {it}') });
  expect(broken).toMatchObject({ code: 2, out: '', err: expect.stringMatching(/line 13 of own\n$/) });
});

it('gives no point in Gradescope for version 1', async () => {
  const { out } = await sim(['grade', '--gradescope', '--challenge', 'stop-progress', 'cy'], {
    cy: released,
  });
  expect(JSON.parse(out)).toMatchObject({
    score: 0,
    tests: [{ output: expect.stringContaining('version 1') }],
  });
});

it('grades by a course, whose own challenge may have changed since it was handed out', async () => {
  const course = `# Week 1\n=== lesson: any\n=== challenge: stop-progress\n=== challenge\n${own}`;
  const ada = handIn('Ada', 'own-1', ['R2: Crash']).replace('"seed"', '"title":"Mine","seed"');
  const files = { course, ada, bob: handIn('Bob', 'fork-with-two', FORK), cy: released };
  const args = ['grade', '--json', '--course', 'course', 'ada', 'bob', 'cy'];
  const { out, err } = await sim(args, files);
  expect(JSON.parse(out).map(({ name, solved }) => [name, solved].join())).toEqual(['Ada,true', 'Cy,true']);
  expect(err).toMatch(/fork-with-two.* bob\n$/);
  const broken = await sim(args, { ...files, course: course.replace('crash {it}', 'kill {it}') });
  expect(broken.err).toMatch(/line 17 of course\n$/);
});

it.each([
  ['as it should be', own, 0, /^$/],
  ['with another par', own.replace('1 move', '2 moves'), 1, /line 14\n.*R2: Crash\n$/],
  ['with a misconception that solves', own.replace('R1: Crash', 'R2: Crash'), 1, /line 16\n$/],
  ['that solves itself', own.replace('now: R2 is down', 'now: c0 is answered'), 1, /doing nothing/],
  ['with a move that is not offered', own.replace('R2: Crash', 'R2: Fly'), 2, /R2: Crash.*line 15 of/],
])('play: a challenge %s', async (_what, text, code, err) => {
  const played = await sim(['play', 'a.challenge.txt', '--search', '9'], { 'a.challenge.txt': text });
  expect(played).toMatchObject({ code, err: expect.stringMatching(err) });
  expect(played.out).toContain('[ ] R2 is down');
});

it.each([
  ['a misconception', 'R1', 0, /^$/],
  ['the solution', 'R2', 1, /after turn 1, at line 19\n$/],
])('play: prints an explanation that calls %s hopeless', async (_what, replica, code, err) => {
  const explanation = `- it\n  when: ${replica} is down\n  hopeless: yes\n  explain: Lost at {moves}.\n`;
  const text = `${own.replace('now: R2', 'at the end: R2').trim()}\n## Explanations\n${explanation}`;
  const played = await sim(['play', 'a'], { a: text });
  expect(played).toMatchObject({ code, err: expect.stringMatching(err) });
  expect(played.out.match(/Lost at 1\./g)).toHaveLength(1);
});

it('names a flag that applies only to protocol files', async () => {
  const { code, err } = await sim(['grade', 'ann.json', '--challenge', 'pay-twice', '--cores', '1']);
  expect([code, err]).toEqual([2, expect.stringMatching(/protocol files.*, at --cores\n$/)]);
});
