/** A lesson loads without the texts of the others. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fromRoot } from '../../../../scripts/run.mjs';
import { FIRST_LESSON } from '../path/model/first-lesson.ts';
import { path } from '../path/ui/built-in.ts';

it('the size check visits the first lesson of the course', () => {
  expect(path[0]?.id).toBe(FIRST_LESSON.id);
  expect(readFileSync(fromRoot('scripts/size.mjs'), 'utf8')).toContain(`'#/lesson/${FIRST_LESSON.id}'`);
});
