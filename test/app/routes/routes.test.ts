/** The table of routes. */
import * as fc from 'fast-check';
import * as v from 'valibot';
import { expect, it } from 'vitest';
import { defineRoute, numberAmong, settingNames, wordAmong } from '../../../src/app/routes/route.ts';
import { routes } from '../../../src/features/course/path/ui/routes.ts';

it.each([
  ['lesson', '#/lesson/one-decision', { lesson: 'one-decision' }],
  ['lesson', '#/lesson/one-decision/3/', { lesson: 'one-decision', step: 3 }],
  ['lesson', '#/lesson/a/12?n=7&seed=9999999999', { lesson: 'a', step: 12, n: 7, seed: 9_999_999_999 }],
  ['challenge', '#/challenge/fork-with-two', { id: 'fork-with-two' }],
  ['challenge', '#/challenge/name-the-liar/?seed=7', { id: 'name-the-liar', seed: 7 }],
] as const)('a released address of a %s: %s', (name, hash, value) =>
  expect(routes[name].read(hash)).toEqual({ ok: true, value }),
);

it('writes only what is given', () => {
  expect(routes.lesson.hash({ lesson: 'a', step: 2, n: undefined, seed: 0 })).toBe('#/lesson/a/2?seed=0');
});

it.each(['', '#', '#/lesson', '#/lesson/', '#/lessons/a', '#lesson/a', '#/pbft/primary-crash'])(
  'leaves %j to others',
  (hash) => expect(routes.lesson.read(hash)).toBeNull(),
);

it.each([
  ['lesson', '#/lesson/a/-1', /"-1".*"step"/],
  ['lesson', '#/lesson/a/1/more', /more/],
  ['challenge', '#/challenge/Fork', /"Fork".*"id"/],
  ['challenge', '#/challenge/a?seed=x', /"x".*"seed"/],
] as const)('a wrong address of a %s names the wrong part: %s', (name, hash, named) =>
  expect(routes[name].read(hash)).toEqual({ ok: false, problem: expect.stringMatching(named) }),
);

it.each([
  ['#/lab?size=7&side=left&race=2', null],
  ['#/lab?size=5', /4, 7.*"5".*"size"/],
  ['#/lab?side=up', /"up".*"side"/],
  ['#/lab?race=x', /"x".*"race"/],
  ['#/lab?sise=7', /size.*"sise"/],
  ['#/lab/more', /more/],
])('a route with usual values opens %s, and names what it ignores', (hash, named) => {
  const race = v.optional(numberAmong([1, 2], 1));
  const schema = v.object({ size: numberAmong([4, 7], 4), side: wordAmong(['left', 'right'], 'left'), race });
  const route = defineRoute('/lab', schema);
  expect(route.read(hash)).toMatchObject({ ok: true, value: { side: 'left' } });
  expect(route.ignored?.(hash)).toEqual(named && expect.stringMatching(named));
});

it.each([
  ['lesson', '#/lesson/a/2?n=7'],
  ['challenge', '#/challenge/a?seed=1'],
  ['write', '#/write?example=lesson'],
  ['course', '#/course?file=x'],
  ['assign', '#/assign/a?file=x'],
] as const)('a %s opens in spite of unknown settings, and names them all', (name, hash) => {
  const withUnknown = `${hash}&colour=red&speed=2`;
  expect(routes[name].read(withUnknown)).toEqual({ ...routes[name].read(hash), ok: true });
  expect(routes[name].ignored?.(withUnknown)).toMatch(/"speed", "colour"|"colour", "speed"/);
  expect(routes[name].ignored?.(hash)).toBeNull();
});

it('a route may begin with two fixed words', () => {
  const route = defineRoute('/teach/tool', v.object({ size: numberAmong([4, 7], 4) }));
  expect(route.read(route.hash({ size: 7 }))).toEqual({ ok: true, value: { size: 7 } });
  expect(['#/teach', '#/teach/tools'].map((hash) => route.read(hash))).toEqual([null, null]);
});

it('never throws', async () => {
  await fc.assert(fc.property(fc.string(), (text) => void routes.lesson.read(`#/lesson/${text}`)));
});

it('finds the settings after a value with a question mark', () => {
  expect(settingNames('#/situation/pbft?R0=,?&bug=x')).toEqual(['R0', 'bug']);
  expect(settingNames('#/learn')).toEqual([]);
});
