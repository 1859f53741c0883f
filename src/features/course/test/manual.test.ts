/** The manual of lesson files lists every phrase, and its example plays. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fromRoot } from '../../../../scripts/run.mjs';
import { playLessonText } from '../../../../test/support/course.ts';
import { syncGenerated, testGenerated } from '../../../../test/support/generated.ts';
import { acts } from '../script/service/acts.ts';
import { events } from '../script/service/events.ts';
import { states } from '../script/service/states.ts';
import { values } from '../script/service/values.ts';

const PAGE = 'src/features/course/docs/reference/lessons.md';
const file = fromRoot(PAGE);

/** A phrase links to a page of the base's reference by its name alone. */
const linkToReference = (means: string) =>
  means.replace(/\]\((?=[\w-]+\.md)/g, '](../../../../../docs/reference/');

testGenerated('has a row for each phrase', () => {
  const tables = { claims: [...events, ...states], values, acts };
  const written = readFileSync(file, 'utf8').replace(/<!-- (\w+) -->.*?<!-- end -->/gs, (_, name) => {
    const rows = tables[name].map(
      ({ example, means }) => `| \`${example.replace('|', '\\|')}\` | ${linkToReference(means)} |`,
    );
    return [`<!-- ${name} -->`, '| for example | |', '|---|---|', ...rows, '<!-- end -->'].join('\n');
  });
  expect(syncGenerated(PAGE, written)).toBe(written);
});

it('shows a lesson whose first answers are the right ones', async () => {
  const [, example] = /```text\n(.*?)```/s.exec(readFileSync(file, 'utf8'));
  const steps = await playLessonText(example);
  expect(steps.map(({ answers }) => answers.map(({ isRight }) => isRight))).toEqual([
    [true, false],
    [true, false],
  ]);
});
