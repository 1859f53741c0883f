/** What the rollup's lesson leaves untried of its phrases. */
import { expect, it } from 'vitest';
import { lessonRun, playLessonText } from '../../../../test/support/course.ts';
import { batchStatusAt } from '../service/batch-status.ts';

const lesson = (lines: string) => `# T\n## S
scenario: {"version": 1, "id": "rollup", "protocol": {"id": "pbft", "replicas": 4}}
with: {"workload": {"source": "builtin:rollup", "everyMs": 0}}
${lines}\nsay: A.`;

it('who challenges an honest batch loses the bond, and half of it goes to the sequencer', async () => {
  const lines = `do: the sequencer posts 4 payments
do: the challenger challenges
do: the challenger agrees
do: the challenger agrees
until: all is done
check: first disputed step = 4 and not a disputed step is false and gain of Alice = nothing
do: only the sequencer plays on
until: all is done
check: the batch is final and gain of the challenger = -500 and gain of the sequencer = 250`;
  expect(await playLessonText(lesson(lines))).toHaveLength(1);
});

it.each([
  ['do: the sequencer posts 5000 payments', /5000/],
  ['do: outsiders send 101 transfers', /101/],
  ['do: the sequencer steals 0 USD', /found 0/],
  ['do: the sequencer steals at step 100', /found 100/],
  ['do: the challenger is offline for 101 ticks', /101/],
  ['do: both play on', /a move that is left/],
  ['do: the sequencer posts 4 payments\ndo: the sequencer posts 4 payments', /earlier/],
])('refuses "%s"', async (lines, cause) => {
  await expect(playLessonText(lesson(lines))).rejects.toThrow(cause);
});

const theft = (moves: string) =>
  lesson(`do: the sequencer posts 4 payments with a theft\n${moves}\nuntil: all is done`);

it.each([
  ['rollup', 'watcher', false],
  ['rollup-old-judge', 'sequencer', true],
] as const)('the replicas of %s get the root of the %s', async (source, side, isOutdated) => {
  const text = theft('do: both play on').replace('builtin:rollup', `builtin:${source}`);
  const { judged, searches, isChallengeLate } = batchStatusAt(...(await lessonRun(text)), 0);
  expect(judged).toEqual({ root: searches.at(-1)?.high[side], isOutdated });
  expect(isChallengeLate).toBe(false);
});

it('a late challenge is marked, and no step is judged', async () => {
  const text = theft('do: only the sequencer plays on\ndo: the challenger challenges');
  expect(batchStatusAt(...(await lessonRun(text)), 0)).toMatchObject({ judged: null, isChallengeLate: true });
});
