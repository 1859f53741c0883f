/** Which screen an address shows, and that the page's short list of protocols is that of the registry. */
import { expect, it } from 'vitest';
import { NOWHERE, placeText } from '../../../src/app/routes/place.ts';
import { abouts } from '../../../src/app/routes/protocols.ts';
import { NAV_PAGES, navPageOf, screenForHash } from '../../../src/app/routes/screens.ts';
import { logPacks } from '../../../src/assembly/logs.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { labs, pathsOf } from '../../../src/registry/features.ts';

it.each([
  ['', 'home', null],
  ['#', 'home', null],
  ['#/', 'home', null],
  ['#/learn', 'learn', 'learn'],
  ['#/teach/', 'teach', 'teach'],
  ['#/workshop/3', 'workshop', 'learn'],
  ['#/workshop?file=1.x', 'workshop', 'learn'],
  ['#/practice/pbft/leader?seed=3', 'practice', 'learn'],
  ['#/figure/quorums?n=7', 'figure', 'learn'],
  ['#/proof', 'proof', 'learn'],
  ['#/proof/pbft?without=no-commit-phase', 'proof', 'learn'],
  ['#/manual/teach/grading?part=late', 'manual', null],
  ['#/terms/quorum', 'terms', 'learn'],
  ['#/lesson/one-decision/3?n=7', 'lesson', 'learn'],
  ['#/assign/lecture-1', 'assign', 'teach'],
  ['#/teach/grade?example', 'grade', 'teach'],
  ['#/challenge/any', 'challenge', 'challenges'],
  ['#/pbft', 'protocol', 'learn'],
  ['#/pbft?run=primary-crash', 'protocol', 'learn'],
  ['#/pbft?part=rules', 'protocol', 'learn'],
  ['#/pbft?run=primary-crash&part=rules', 'protocol', 'learn'],
  ['#/pbft?colour=red', 'protocol', 'learn'],
  ['#/?colour=red', 'home', null],
  ['#/teach/quiz?protocol=pbft', 'quiz', 'teach'],
  ['#/teach/embed?colour=red', 'embed', 'teach'],
  ['#/pbft?at=12', 'sandbox', 'sandbox'],
  ['#/pbft/first-light', 'sandbox', 'sandbox'],
  ['#/first-light', 'sandbox', 'sandbox'],
  ['#/a-protocol-of-a-user', 'sandbox', 'sandbox'],
  ['#3.abc?at=3', 'sandbox', 'sandbox'],
  ['#/constructor', 'unknown', null],
])('"%s" shows %s', (hash, screen, navPage) => {
  expect([screenForHash(hash), navPageOf(screenForHash(hash))]).toEqual([screen, navPage]);
});

it('a protocol with any setting of a place opens in the sandbox', () => {
  const place = { ...Object.fromEntries(Object.keys(NOWHERE).map((key) => [key, 1])), panels: ['algorithm'] };
  const selection = { kind: 'replica', replica: 1 };
  const settings = placeText({ ...place, selection, follow: { replica: 1 } }).split('&');
  expect(settings.map((setting) => screenForHash(`#/pbft?${setting}`))).toEqual(
    Object.keys(NOWHERE).map(() => 'sandbox'),
  );
});

it('no lab, protocol or scenario has the name of a screen', () => {
  const names = [
    ...labs.flatMap((lab) => [...pathsOf(lab), ...(lab.scenarios ?? []).map(({ id }) => id)]),
    ...packs.flatMap(({ definition, scenarios }) => [definition, ...scenarios].map(({ id }) => id)),
  ];
  expect(names.filter((name) => name in NAV_PAGES || name === 'terms')).toEqual([]);
});

it('each protocol of the registry has a page, under its title and in its order', () => {
  expect([...abouts].map(([id, { title, order }]) => ({ id, title, order }))).toEqual(
    packs.map(({ definition: { id, title }, order }) => ({ id, title, order })),
  );
  expect([...abouts].flatMap(([id, { classic }]) => (classic ? [] : id))).toEqual(
    logPacks.map(({ definition }) => definition.id),
  );
});
