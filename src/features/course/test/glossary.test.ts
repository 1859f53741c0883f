/**
 * Each word of the glossary leads to a moment. That each step of a lesson comes is tested with the lessons.
 */
import { expect, it } from 'vitest';
import { pageOnFake } from '../../../../test/support/app/page-on-fake.ts';
import { GLOSSARY, SENSES, titleForHash } from '../../../app/format/glossary.ts';
import { screenForHash } from '../../../app/routes/screens.ts';
import { openAddress } from '../../../app/screens/sandbox/open-address.ts';
import { createEngine } from '../../../engine/engine.ts';
import { parseLessonPlace } from '../frame/ui/lesson-place.ts';
import { findMoment } from '../pages/ui/term-examples.ts';
import { path } from '../path/ui/built-in.ts';

it.each(GLOSSARY)('"$title" of $owner has a meaning, and a moment that shows it', async (term) => {
  expect(term.says).toMatch(/^\p{Lu}.*\.$/u);
  const hash = findMoment(term)?.hash ?? '';
  if (screenForHash(hash) === 'sandbox') {
    const page = pageOnFake({ engine: createEngine() });
    await openAddress(page, hash);
    const { notices } = page.store.getState();
    const cursor = page.store.getState().frame?.cursor ?? 0;
    expect([notices, `${cursor}`]).toEqual([{}, /at=(\d+)/.exec(hash)?.[1]]);
    return;
  }
  const place = parseLessonPlace(hash);
  expect('step' in place && place.outline.steps[place.step - 1]?.terms).toContain(term.title);
});

it('a lesson names only words that the glossary has', () => {
  const unknown = path.flatMap(({ id, steps }) =>
    steps.flatMap(({ terms }) =>
      terms.filter((title) => !SENSES.has(title)).map((title) => `${id}: ${title}`),
    ),
  );
  expect(unknown).toEqual([]);
});

it('the released address of a term leads to it under its present title', () => {
  const hashes = ['#/terms/progress', '#/terms/quorum', '#/terms/zzz'];
  expect(hashes.map(titleForHash)).toEqual(['liveness', 'quorum', undefined]);
});
