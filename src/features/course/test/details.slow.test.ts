/** The line `details:` decides what a picture keeps. Without it, the words decide, and the author is told. */
import { expect, it } from 'vitest';
import { challenges } from '../../../../test/support/challenges.ts';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { lessons, playLessonText } from '../../../../test/support/course.ts';
import { findNearestPicture } from '../../teaching/editor/model/review.ts';
import { reviewText } from '../../teaching/editor/service/review.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import { rulesId } from '../challenges/model/versions.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { playingShot } from '../challenges/service/explain/shots.ts';

const WAITING = 'scenario: first-light\ndo: crash R0\nuntil: 600 ms pass';

const lessonOf = (lines: string, head = '') => `# A lesson\n${head}\n## A step\n${WAITING}\n${lines}`;

const challengeOf = (lines: string) => `# The customer waits
scenario: proving-ground
${lines}
task: Keep the customer waiting.
par: 2 moves
success: No quorum is left.
## Goal
- The customer still waits
  at the end: c0 waits
## Acts
- Crash
  for: all
  do: crash {it}`;

const unusedIn = async (text: string) => (await playLessonText(text))[0].shot.focus.unused;

it('keeps the listed details, whatever the words and the language', async () => {
  const unused = await unusedIn(lessonOf('details: timers\nsay: Watch its timer.'));
  expect([unused.includes('timers'), unused.includes('votes')]).toEqual([false, true]);
  expect(await unusedIn(lessonOf('details: timers\nsay: Watch its countdown.'))).toEqual(unused);
  expect(await unusedIn(lessonOf('details: timers\nsay: Sieh hin.', 'language: de'))).toEqual(unused);
  expect(await unusedIn(lessonOf('say: Sieh hin.', 'language: de'))).toEqual([]);
});

it('holds for the rest of its step, and an answer may have its own', async () => {
  const [{ before, shot, answers, after }, next] = await playLessonText(
    lessonOf(`details: timers
say: One.
say: Two.
ask: Which?
details: views; only slot 2
- This.
- That.
  details: none
right if: n = 4
explain: So.
say: Three.
## Another step
say: Watch the client.`),
  );
  const shots = [...before, shot, ...answers.map((answer) => answer.shot), ...after];
  const below = ['views', 'only slot 2'];
  expect(shots.map(({ focus }) => focus.details.kept)).toEqual([['timers'], ['timers'], below, [], below]);
  expect(after[0].focus.slots).toEqual([2]);
  expect(next.shot.focus.details).toEqual({ kept: ['clients'], isInferred: true });
});

it('also keeps what the line focus: names', async () => {
  expect(await unusedIn(lessonOf('details: none\nfocus: c0\nsay: Look.'))).not.toContain('clients');
});

it('limits a board to the columns that are listed with "only"', async () => {
  const run = 'scenario: ben-or-first\nshow: board\nuntil: everybody has decided';
  const focusWith = async (details: string) =>
    (await playLessonText(`# A lesson\n## A step\n${run}\ndetails: ${details}\nsay: Look.`))[0].shot.focus;
  const shownIn = (focus) => ['input', 'holds', 'decided'].filter((name) => !focus.unused.includes(name));
  const usual = await focusWith('"input"');
  const limited = await focusWith('only "input", only "decided"');
  expect(shownIn(usual)).toEqual(['input', 'holds', 'decided']);
  expect(shownIn(limited)).toEqual(['input', 'decided']);
  expect([usual.hasOnlyListedColumns, limited.hasOnlyListedColumns]).toEqual([undefined, true]);
});

it('refuses a detail that does not exist', async () => {
  await expect(unusedIn(lessonOf('details: timer\nsay: Look.'))).rejects.toThrow(/"timer", at line 7/);
  expect(() => readChallenge({ id: '', text: challengeOf('details: votes,') })).toThrow(/expected none/);
});

it('gives a translated lesson the pictures of the original', async () => {
  const { text } = lessons.find(({ id }) => id === 'election');
  const picturesOf = async (file: string) =>
    (await playLessonText(file))
      .flatMap((step) => [...step.before, step.shot, ...step.answers.map(({ shot }) => shot), ...step.after])
      .map(({ focus }) => [focus?.unused, focus?.slots]);
  expect(await picturesOf(text.replace('\n', '\nlanguage: de\n'))).toEqual(await picturesOf(text));
});

it('tells the author in play and in the editor what was inferred', async () => {
  const text = lessonOf('say: Watch its timer.\nsay: Watch its countdown.');
  const { out } = await sim(['play', 'a'], { a: text });
  const printed = out.match(/details: .*/g);
  expect(printed).toEqual([
    expect.stringMatching(/^details: timers \(inferred.*votes/),
    expect.stringMatching(/^details: votes \(inferred.*timers/),
  ]);
  const review = await reviewText('lesson', text);
  expect([1, 8].map((line) => findNearestPicture(review, line).text)).toEqual(printed);
});

it.each(['show: ring and accounts', 'details: none'])('draws what a goal names, with %s', async (line) => {
  const { focus } = await playingShot(await beginGame(readChallenge({ id: '', text: challengeOf(line) })));
  expect([focus.unused.includes('clients'), focus.unused.includes('timers')]).toEqual([false, true]);
});

it('is no part of the rules of a challenge', () => {
  const rulesWith = (line: string) => rulesId(readChallenge({ id: '', text: challengeOf(line) }));
  expect(rulesWith('details: votes')).toBe(rulesWith(''));
});

it.each(challenges)('is not inferred in the challenge $id', async (challenge) => {
  const { focus } = await playingShot(await beginGame(challenge));
  expect(focus?.details?.isInferred).not.toBe(true);
});
