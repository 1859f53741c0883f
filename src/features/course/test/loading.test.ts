/** A lesson loads without the texts of the others. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { explainedTerms } from '../../../../scripts/page/excerpts.mjs';
import { fromRoot } from '../../../../scripts/run.mjs';
import { parseGlossary } from '../../../app/format/glossary-file.ts';
import { FIRST_LESSON } from '../path/model/first-lesson.ts';
import { path } from '../path/ui/built-in.ts';

it('the size check visits the first lesson of the course', () => {
  expect(path[0]?.id).toBe(FIRST_LESSON.id);
  expect(readFileSync(fromRoot('scripts/size.mjs'), 'utf8')).toContain(`'#/lesson/${FIRST_LESSON.id}'`);
});

it('the build keeps for captions exactly the terms that they explain', () => {
  const text = readFileSync(fromRoot('src/app/format/glossary.txt'), 'utf8');
  const [all, cut] = [text, explainedTerms(text)].map((file) => parseGlossary({ './glossary.txt': file }));
  expect(cut).toEqual(all.filter(({ forms }) => forms.length > 0));
});
