/** The addresses of practice, and the rules that a browser remembers. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { pageOnFake } from '../../../../test/support/app/page-on-fake.ts';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { openCourseFile, progressText } from '../../course/pages/ui/open-file.ts';
import { readProgressFile } from '../../course/path/model/progress-file.ts';
import { requestFor } from '../model/assigned.ts';
import { listPractice } from '../service/protocols.ts';
import { practiceAfter } from '../ui/entries.tsx';
import { missedRules, noteRule, practiceProgress } from '../ui/progress.ts';
import { assignedRounds, practiceProtocols, practiceRoute, ruleName } from '../ui/route.ts';

beforeEach(() => void newStorage());
afterEach(() => vi.unstubAllGlobals());

it('the page names the protocols that have practice, and can store and link each rule', async () => {
  const protocols = await listPractice();
  expect(practiceProtocols).toEqual(protocols.map(({ id, title }) => ({ id, title })));
  for (const { id: protocol, rules } of protocols)
    for (const { id } of rules) {
      noteRule(id, false);
      expect(missedRules(protocol)).toContain(id);
      expect(practiceRoute.read(practiceRoute.hash({ protocol, rules: ruleName(id) })).ok).toBe(true);
    }
});

it('a chapter leads to the practice of its protocols, or else to the overview', () => {
  expect(practiceAfter([{ protocol: 'pbft' }, { protocol: 'pbft' }], '1')).toMatchObject([
    { hash: '#/practice/pbft?chapter=1' },
  ]);
  expect(practiceAfter([{ protocol: 'other' }])).toMatchObject([{ hash: '#/practice' }]);
});

it.each([
  ['other', /pbft.*"other"/],
  ['pbft/king', /leader.*"king"/],
  ['pbft?seed=-1', /"-1", at "seed"/],
  ['pbft?rules=a,,b', /at "rules"/],
  ['pbft?version=3&seed=7', /version 1 or 2.*3.*at "version"/],
])('the address #/practice/%s is refused', (rest, problem) => {
  expect(practiceRoute.read(`#/practice/${rest}`).problem).toMatch(problem);
});

it('no address has the seed of an assigned round', () => {
  for (const round of assignedRounds)
    expect(practiceRoute.read(practiceRoute.hash(requestFor(round, 'Ada'))).problem).toMatch(/at "seed"/);
});

it('a rule is missed until it is answered right, and damaged records are skipped', () => {
  newStorage().set('quorumscope.practice.1', '[7,{"id":"pbft/c","isMissed":true}]');
  for (const id of ['pbft/a', 'pbft/b', 'other/a', 'pbft/a']) noteRule(id, false);
  expect(missedRules('pbft')).toEqual(['pbft/b', 'pbft/a']);
  noteRule('pbft/b', true);
  expect(missedRules('pbft')).toEqual(['pbft/a']);
});

it('the file of progress carries the rules, and the record with more answers stays', async () => {
  vi.stubGlobal('location', { hash: '#/learn' });
  for (const id of ['pbft/a', 'pbft/b']) noteRule(id, false);
  const text = progressText();
  newStorage();
  for (const isRight of [false, true]) noteRule('pbft/a', isRight);
  for (const name of ['once.json', 'again.json']) await openCourseFile(pageOnFake(), new File([text], name));
  expect(practiceProgress()).toEqual([
    { id: 'pbft/a', right: 1, wrong: 1, isMissed: false },
    { id: 'pbft/b', right: 0, wrong: 1, isMissed: true },
  ]);
  expect(readProgressFile(text.replace('"wrong": 1', '"wrong": -1')).problem).toMatch(
    /answers, found -1, in line/,
  );
});
