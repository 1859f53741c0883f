/** A lesson, a challenge and a link each have a limit on their whole work, which is named when it is met. */
import { readFileSync } from 'node:fs';
import { deflateSync } from 'fflate';
import { afterEach, expect, it } from 'vitest';
import { fromRoot } from '../../../../scripts/run.mjs';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { playLessonText } from '../../../../test/support/course.ts';
import { QUIET, solvedHandIn } from '../../../../test/support/custom-challenge.ts';
import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { LINK_LIMITS } from '../../../core/scenario/links/limits.ts';
import { groupDigits } from '../../../core/text/names.ts';
import { reviewText } from '../../teaching/editor/service/review.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import { MAX_TURNS } from '../challenges/model/challenge-state.ts';
import { checkHandIn } from '../challenges/model/hand-in.ts';
import { fitsIntoLink, handInHash, handInsInLinks } from '../challenges/model/hand-in-link.ts';
import { MAX_SEEDS } from '../challenges/model/seed-trial.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { judge } from '../challenges/service/judge.ts';
import { runRehearsal } from '../challenges/service/play-solution.ts';
import { textInLink } from '../path/model/file-link.ts';
import { limits } from '../script/model/limits.ts';

// The tests lower the limits, so that they meet them soon.
const usual = { ...limits };
afterEach(() => void Object.assign(limits, usual));

const IDLE = 'scenario: raft-first\nwith: no load\n';
const lesson = (lines: string) => `# T\n## S\n${lines}\nsay: A.`;
const LONG = `# Long
${IDLE}task: Wait.
end: 600000 ms
wait: 600000 ms
par: 1 move
success: Done.
## Goal
- Down
  at the end: R1 is down
## Acts
- Crash
  do: crash R1
## Solution
move: Crash
`;

it.each([
  ['waits', lesson(IDLE + 'until: 500 ms pass\n'.repeat(100))],
  ['deliveries', lesson('scenario: first-light\nwith: 13 replicas\nuntil: 4 deliveries')],
  ['acts', lesson(IDLE + 'do: heal\n'.repeat(100))],
  ['scenarios', lesson(IDLE.repeat(100))],
  ['steps', `${lesson(IDLE)}${'\n## S\nuntil: 500 ms pass\nsay: A.'.repeat(40)}`],
  [
    'answers',
    `${lesson(IDLE)}\nask: Who?\n- {it}\n  for: all\n  do: crash {it}\n  until: 4000 ms pass\nright if: n > 0\nexplain: A.`,
  ],
])('the %s of a lesson share one limit', async (_, text) => {
  Object.assign(limits, { fileEvents: 300 });
  await expect(playLessonText(text)).rejects.toThrow(/ 300 events in the whole lesson.*at line \d+$/);
});

const WAIT = 'until: 500 ms pass\n';

it.each([
  ['one run', lesson(IDLE + WAIT.repeat(190)), 200],
  ['steps', lesson(IDLE) + `\n## S\n${WAIT.repeat(4)}say: A.`.repeat(49), 200],
  ['an answer', `${lesson(IDLE)}\nask: Who?\n- A\n- B\n${WAIT.repeat(190)}right if: n > 0\nexplain: A.`, 200],
  ['many runs', lesson(IDLE) + `\n## S\n${(IDLE + WAIT).repeat(4)}say: A.`.repeat(49), 800],
])('many waits in %s are refused long before the limit', async (_, text, sample) => {
  Object.assign(limits, { fileEvents: 4_000, runSample: 200, fileSample: 800 });
  const { message } = await playLessonText(text).catch((error) => error);
  const [, events] = / 4,000 events in the whole lesson, found (\d+) in only/.exec(message) ?? [];
  expect(Number(events)).toBeLessThan(sample + 100);
});

it('a long lesson within the limit plays, also with many short waits after its long run', async () => {
  Object.assign(limits, { fileEvents: 4_000, runSample: 200, fileSample: 800 });
  expect(await playLessonText(lesson(IDLE + WAIT.repeat(50)))).toHaveLength(1);
  const short = `${IDLE}${'until: 1 ms pass\n'.repeat(150)}`;
  expect(await playLessonText(lesson(IDLE + WAIT.repeat(10) + short))).toHaveLength(1);
});

it('an "until:" at its limit names it, and the line that it proposes helps', async () => {
  Object.assign(limits, { waitEvents: 20 });
  const text = (above = '') => lesson(`scenario: first-light\n${above}\nuntil: c0 is answered`);
  const { message } = await playLessonText(text()).catch((error) => error);
  expect(message).toMatch(/limit of 20 events.*at line 5$/);
  expect(await playLessonText(text(/'(until: \d+ ms pass)'/.exec(message)?.[1]))).toHaveLength(1);
  Object.assign(limits, { waitEvents: 20_000, waitMs: 1_000 });
  await expect(playLessonText(lesson(`${IDLE}until: R1 is down`))).rejects.toThrow(/limit of 1,000 ms/);
});

it('a try at its limit shows the time that it reached, to player, editor and command line', async () => {
  Object.assign(limits, { tryEvents: 200 });
  const challenge = readChallenge({ id: '', text: LONG });
  const game = await runRehearsal(await beginGame(challenge), challenge.solution);
  const { run, cursor } = game.scene;
  expect(game).toMatchObject({ outcome: 'failed', says: expect.stringMatching(/200 events.*end:/) });
  expect(game.elapsed).toBe(run.recording.log.index.timeOf(cursor - 1));
  expect((await reviewText('challenge', LONG)).findings).toMatchObject([{ kind: 'limit', line: 5 }]);
  expect(await sim(['play', 'a'], { a: LONG })).toMatchObject({
    code: 1,
    err: expect.stringMatching(/^expected a try of at most 200 events.*line 15\n$/),
  });
});

it('the scene, the misconceptions and the tries of a hand-in each have a limit', async () => {
  Object.assign(limits, { fileEvents: 300, checkEvents: 300, tryEvents: 100 });
  const scene = LONG.replace('task:', `${'until: 500 ms pass\n'.repeat(100)}task:`);
  await expect(beginGame(readChallenge({ id: '', text: scene }))).rejects.toThrow(/300 events.*scene/);
  const acts = LONG.replace('  do: crash R1\n', '  do: heal\n'.repeat(100));
  await expect(beginGame(readChallenge({ id: '', text: acts }))).rejects.toThrow(/300 events.*actions/);
  const many = QUIET + '## Misconception: one is enough\nmove: R1: Crash\n'.repeat(50);
  expect(await sim(['play', 'a'], { a: many })).toMatchObject({
    code: 2,
    err: expect.stringMatching(/300 events/),
  });
  expect((await reviewText('challenge', many)).findings.at(-1)?.text).toMatch(/300 events/);
  const { handIn } = await solvedHandIn(QUIET, 'Ada');
  const gradeWithFailures = (failures: number) => {
    const turns = [...Array(failures).fill(['Wait', 'Next try']).flat(), ...handIn.turns];
    return judge({ version: 2, handIn: { ...handIn, turns } }, readChallenge({ id: '', text: QUIET }));
  };
  expect(await gradeWithFailures(1)).toMatchObject({ value: { solved: true } });
  expect(await gradeWithFailures(400)).toMatchObject({
    value: { solved: false, because: expect.stringMatching(/100 events/) },
  });
});

it('a link past a limit is refused with that limit', () => {
  const packed = Buffer.from(deflateSync(new Uint8Array(LINK_LIMITS.bytes + 1))).toString('base64url');
  const problems = [
    `1.${packed}`,
    `3.${'a'.repeat(LINK_LIMITS.characters)}`,
    encodeLink(QUIET)?.slice(0, -9),
  ];
  expect(problems.map((link) => textInLink(link).problem)).toEqual([
    expect.stringContaining('4,194,304 bytes'),
    expect.stringContaining('262,144 characters'),
    expect.stringContaining('cut off'),
  ]);
});

it('the link of a hand-in past its limit is refused with that limit, and the page makes none', async () => {
  const file = await solvedHandIn(QUIET, 'Ada');
  const long = { ...file, handIn: { ...file.handIn, turns: Array(MAX_TURNS).fill('x'.repeat(100)) } };
  expect([file, long].map(fitsIntoLink)).toEqual([true, false]);
  expect(handInsInLinks(handInHash(long))).toEqual([
    { ok: false, problem: expect.stringContaining('64 KiB') },
  ]);
});

it('a version that a form has put in quotes is read', async () => {
  const file = await solvedHandIn(QUIET, 'Ada');
  expect(checkHandIn({ ...file, version: '2' })).toEqual({ ok: true, value: file });
  expect(checkHandIn({ ...file, version: 'two' }).problem).toContain('"two"');
});

it('the references state the limits', () => {
  const limitsSection = (page: string) =>
    /\n## Limits\n.*?\n## /s.exec(
      readFileSync(fromRoot(`src/features/course/docs/reference/${page}.md`), 'utf8'),
    )?.[0];
  const { tryEvents, turnDeliveries, checkEvents, eventsPerReplica, ...ofLessons } = limits;
  for (const limit of [...Object.values(ofLessons), LINK_LIMITS.characters, LINK_LIMITS.bytes])
    expect(limitsSection('lessons')).toContain(`| ${groupDigits(limit)} |`);
  expect(limitsSection('lessons')).toContain(`${eventsPerReplica} events for each replica`);
  for (const limit of [tryEvents, turnDeliveries, checkEvents, limits.fileEvents, MAX_TURNS, MAX_SEEDS])
    expect(limitsSection('challenges')).toContain(`| ${groupDigits(limit)} |`);
});
