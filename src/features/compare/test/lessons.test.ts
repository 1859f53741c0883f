/** What the lab's last lesson says of the race and of the table agrees with them. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { chooseWords } from '../text/choose.ts';

const steps = readFileSync(new URL('../course/which-one.lesson.txt', import.meta.url), 'utf8').split(/^## /m);

it('the step that chooses a star asks for fewer messages, and names what fewer bytes need', () => {
  expect(steps[4]).toMatch(/fewer\s+messages.*threshold\s+signatures/s);
});

it('a step that names a column of the table shows the table', () => {
  const naming = steps.filter((step) => step.includes(`“${chooseWords.heads.safety}”`));
  expect(naming).toEqual(Array(3).fill(expect.stringContaining('show: protocols')));
});

it('the step that compares all-to-all with a star draws every message, for each answer', () => {
  expect(steps[4].match(/^ *show: .*/gm)).toEqual(['show: diagram']);
});
