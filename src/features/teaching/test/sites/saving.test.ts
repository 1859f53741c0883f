/** A package on a site with Moodle's habits says "saved" only when the site has the work. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { handIn } from '../../../../../test/support/grading.ts';
import { addMoodleHabits } from '../../../../../test/support/moodle-habits.ts';
import { EDITION } from '../../../../core/scenario/edition.ts';
import { handInHash, handInsInLinks, joinPieces } from '../../../course/challenges/model/hand-in-link.ts';
import { player } from '../../../course/challenges/ui/student.ts';
import { useReported } from '../../../course/path/ui/course-site.ts';
import { setProgressStorage } from '../../../course/path/ui/stored.ts';
import { connect } from '../../sites/ui/api.ts';
import { reportTo } from '../../sites/ui/report.ts';

let site: Record<string, unknown>;
let browser: Map<string, string>;

beforeEach(() => {
  site = { isUp: true, accepts: true, answer: { ok: true }, stored: {} };
  browser = new Map();
  vi.useFakeTimers();
  vi.stubGlobal('location', { href: '/package/index.html' });
  vi.stubGlobal('fetch', async () => (site.isUp ? site.answer : Promise.reject(new TypeError('offline'))));
  vi.stubGlobal('localStorage', {
    getItem: (key) => browser.get(key) ?? null,
    setItem: (key, text) => browser.set(key, text),
    removeItem: (key) => browser.delete(key),
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  setProgressStorage(null);
  useReported.setState(null);
  Object.assign(player, { name: '', site: null });
});

async function stateAfter(milliseconds = 0) {
  await vi.advanceTimersByTimeAsync(milliseconds);
  return useReported.getState().state;
}

async function visit(student = 's1', stored = site.stored, update = async (work) => work) {
  vi.clearAllTimers();
  const given = { ...stored, ...site.launch, 'cmi.core.student_id': student, 'cmi.interactions._count': '0' };
  const API = {
    LMSInitialize: () => 'true',
    LMSGetValue: (name) => given[name],
    LMSSetValue: () => String(site.accepts),
  };
  addMoodleHabits(API, () => site.isUp, stored);
  const saver = await reportTo(connect({ API }), [{ id: 'own-1', asks: null }], update, 'package');
  await stateAfter();
  return saver;
}

const play = (isSolved = true) => player.site.take(handIn('s1', isSolved, { predictions: {} }), isSolved);

function expectSolutionOnSite() {
  expect(site.stored).toMatchObject({
    'cmi.core.score.raw': '100',
    'cmi.core.score.max': '100',
    'cmi.core.lesson_status': 'passed',
    'cmi.core.exit': 'suspend',
    'cmi.interactions.0.id': 'moves-0',
    'cmi.interactions.0.type': 'fill-in',
  });
  for (const text of [site.stored['cmi.suspend_data'], joinPieces(Object.values(site.stored)).join()])
    expect(handInsInLinks(text)).toMatchObject([{ value: { handIn: { verdict: 'solved' } } }]);
}

async function solveOffline() {
  const saver = await visit();
  site.isUp = false;
  play();
  expect([useReported.getState().state, await stateAfter(60_000)]).toEqual(['saving', 'offline']);
  expect(site.stored['cmi.core.score.raw']).toBeUndefined();
  return saver;
}

it('sends everything again when the network is back, without any event from the browser', async () => {
  await solveOffline();
  site.isUp = true;
  expect(await stateAfter(30_000)).toBe('saved');
  expectSolutionOnSite();
  expect([browser.size, vi.getTimerCount()]).toEqual([0, 0]);
});

it('sends everything again on leaving', async () => {
  const saver = await solveOffline();
  site.isUp = true;
  saver.flush();
  expectSolutionOnSite();
});

it('survives the loss of only the request with the final result', async () => {
  await visit();
  play(false);
  site.isUp = false;
  play();
  site.isUp = true;
  expect(await stateAfter()).toBe('saved');
  expectSolutionOnSite();
});

it('after leaving offline, the next visit of that student sends the work', async () => {
  (await solveOffline()).flush();
  site.isUp = true;
  const classmate = {};
  await visit('s2', classmate);
  expect(classmate['cmi.suspend_data']).toBe('');
  await visit();
  expectSolutionOnSite();
});

it('unsaved work does not replace newer work from another browser', async () => {
  await visit();
  site.isUp = false;
  play(false);
  await stateAfter();
  Object.assign(site, { isUp: true, stored: { 'cmi.suspend_data': 'own-1:solved' } });
  await visit();
  expect(site.stored['cmi.core.score.raw']).toBe('100');
});

it.each([
  ['a server error', { answer: { ok: false } }, 'offline'],
  ['a login page', { answer: { ok: true, redirected: true } }, 'offline'],
  ['a refused value', { accepts: false }, 'refused'],
])('%s does not count as saved', async (_name, failure, state) => {
  await visit();
  Object.assign(site, failure);
  play();
  expect(await stateAfter()).toBe(state);
});

it.each([
  ['no-credit', 'review', 'no-credit'],
  ['no-credit', 'normal', 'no-credit'],
  ['No-Credit ', undefined, 'no-credit'],
  ['credit', 'review', 'no-credit'],
  ['', 'browse', 'no-credit'],
  ['credit', 'normal', 'saved'],
  [undefined, undefined, 'saved'],
])(
  'with the credit %j and the mode %j, the state is %s and the work is sent',
  async (credit, mode, state) => {
    site.launch = { 'cmi.core.credit': credit, 'cmi.core.lesson_mode': mode };
    await visit();
    expect(await stateAfter()).toBe(state);
    play();
    expect(await stateAfter()).toBe(state);
    expectSolutionOnSite();
  },
);

it('a visit without credit keeps the unsaved work of an earlier one for the next', async () => {
  await solveOffline();
  Object.assign(site, { isUp: true, launch: { 'cmi.core.credit': 'no-credit' } });
  await visit('s1', { ...site.stored });
  site.launch = {};
  await visit();
  expectSolutionOnSite();
});

it('the work of a visit without credit does not reach a later visit through the browser', async () => {
  site.launch = { 'cmi.core.credit': 'no-credit' };
  await visit('s1', {});
  play();
  await stateAfter();
  site.launch = {};
  await visit();
  expect(site.stored['cmi.suspend_data']).toBe('');
});

const link = handInHash(handIn('s1', true, { predictions: {} })).replace(/^.*\?/, '');
const newerHandIn = handInHash({ ...handIn('s1', true, { predictions: {} }), version: 3 }).replace(
  /^.*\?/,
  '',
);

it.each([
  `own-1:solved edition=${EDITION + 1}`,
  `own-1:solved edition=8 continued=${EDITION + 1}`,
  `own-1:solved ${newerHandIn}`,
  `own-1:solved ${link.replace('hand-in=3', 'hand-in=4')}`,
])('work from a newer version stays on the site as it is (%#)', async (text) => {
  const before = { 'cmi.suspend_data': text, 'cmi.core.score.raw': '80' };
  site.stored = { ...before };
  const saver = await visit();
  play();
  saver.flush();
  expect(await stateAfter()).toBe('newer');
  expect(site.stored).toEqual({ ...before, 'cmi.core.exit': 'suspend' });
  expect(browser.size).toBe(0);
});

it('work stays on the site as it is if its upgrade fails', async () => {
  const before = { 'cmi.suspend_data': 'own-0:solved', 'cmi.core.score.raw': '100' };
  site.stored = { ...before };
  await expect(visit('s1', site.stored, () => Promise.reject(new Error('no replay')))).rejects.toThrow();
  expect(site.stored).toEqual(before);
});
