/** The syllabus, and packages for course sites: what they hold, what they report, and what they keep. */
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { ROOT } from '../../../../scripts/run.mjs';
import { ASSIGNED } from '../../../../test/support/assigned-round.ts';
import { depose, honest } from '../../../../test/support/class.ts';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { inOrder } from '../../course/challenges/model/challenge.ts';
import { hashKey } from '../../course/challenges/model/key.ts';
import { courseFiles } from '../../course/cli/course-text.ts';
import { readCourse } from '../../course/path/model/course.ts';
import { BANKS } from '../../course/path/model/curriculum.ts';
import { customId } from '../../course/path/model/custom-file.ts';
import { textInLink } from '../../course/path/model/file-link.ts';
import { orderLessons } from '../../course/path/model/path.ts';
import { readPersonalLink, studentsHash } from '../keys/model/links.ts';
import { builtInMaterial } from '../sites/model/material.ts';
import { computeResult, parseWork, ROOM, serialiseWork, withGame } from '../sites/model/work.ts';
import { connect } from '../sites/ui/api.ts';

it('the units have each lesson and challenge once', () => {
  const all = builtInMaterial(
    orderLessons(courseFiles(ROOT, 'lesson')),
    inOrder(courseFiles(ROOT, 'challenge')),
  );
  const ids = (some) => some.map(({ id }) => id).sort();
  const units = all.filter(({ id }) => id.startsWith('unit-'));
  const set = units.flatMap(({ text }) => readCourse(text).items);
  const parts = all.filter(({ kind }) => kind === 'lesson' || kind === 'challenge');
  expect(ids(set)).toEqual(ids(parts.filter(({ id }) => !BANKS.includes(id))));
  expect(new Set(ids(all)).size).toBe(all.length);
  expect(ids(readCourse(all.find(({ id }) => id === 'all').text).items)).toEqual(ids(set));
});

it('a round reports no score, unless an earlier package has marked it', () => {
  const parts = [{ id: 'round', asks: [true, true], isRound: true }];
  const resultOf = (text: string) => computeResult(parts, parseWork(text, parts, 'ada'));
  expect(['round:s-', 'round:ss', 'round:rw'].map(resultOf)).toEqual([
    { score: null, status: 'incomplete' },
    { score: null, status: 'completed' },
    { score: 50, status: 'completed' },
  ]);
});

describe('the commands', () => {
  const page = {
    'dist/files.json': '{"index.html":"","sw.js":"","assets/a.js":"","assets/workshop.judge.js":""}',
    'dist/index.html': '<html lang="en">',
    'dist/sw.js': '',
    'dist/assets/a.js': '',
    'dist/assets/workshop.judge.js': '',
  };
  const scormOf = async (file: string, text?: string) => {
    const { files, out, err } = await sim(['scorm', file, '--out', 'x.zip'], {
      ...page,
      ...(text && { [file]: text }),
    });
    const zip = files.has('x.zip') ? unzipSync(files.get('x.zip')) : {};
    const [, link = ''] =
      /data-scorm="(.*?)" data-preload="off"/.exec(strFromU8(zip['index.html'] ?? new Uint8Array())) ?? [];
    return { zip, out, err, course: textInLink(link).value };
  };

  it.each([
    ['week.homework.txt', '# Week 3\nbanks: reports\n', { title: 'Week 3', rules: [{ id: 'reports' }] }],
    [ASSIGNED.id, undefined, { id: ASSIGNED.id }],
  ])(
    'scorm gives %s a new key, packs only its hash, and keeps that of a link',
    async (file, text, expected) => {
      const { course, out } = await scormOf(file, text);
      const [link] = /#\/teach\/grade\S*/.exec(out);
      const { personal, key } = readPersonalLink(link, [ASSIGNED]).value;
      expect(personal).toMatchObject(expected);
      expect(course).toContain(hashKey(key));
      expect(course).not.toContain(key);
      expect((await scormOf(file, text)).course).not.toBe(course);
      for (const earlier of [link, studentsHash(personal)])
        expect((await scormOf(earlier)).course).toBe(course);
    },
  );

  it('zip holds every file of the page', async () => {
    const zip = unzipSync((await sim(['zip'], page)).files.get('quorumscope.zip'));
    expect(Object.keys(zip)).toEqual(
      expect.arrayContaining(Object.keys(page).map((path) => path.replace('dist', 'quorumscope'))),
    );
    expect(await sim(['zip'])).toMatchObject({ code: 2, err: expect.stringContaining('files.json') });
  });

  it('scorm packs a built-in lesson, without the service worker and the workshop', async () => {
    const { zip, course } = await scormOf('one-decision');
    expect(Object.keys(zip)).toEqual(['imsmanifest.xml', 'index.html', 'assets/a.js']);
    expect(readCourse(course).items).toMatchObject([{ kind: 'lesson', id: 'one-decision', text: null }]);
  });

  it('a teacher’s challenge keeps its id and loses its solution, and its title stays text', async () => {
    const text = depose.text.replace(/^# .*/, '# <a href="x">&\uffff $& ]]>');
    const { zip, course } = await scormOf('mine.txt', text);
    expect(readCourse(course).items).toMatchObject([{ id: customId(text) }]);
    expect(course).not.toContain('move:');
    expect(strFromU8(zip['imsmanifest.xml'])).toMatch(/<title>([^<>&\uffff]|&(amp|lt|gt|quot);)+<\/title>/);
  });

  it.each([
    ['an unknown id', undefined, /at nope$/m],
    ['an unknown id in a course', '# C\n=== lesson: nope', /line 2 of nope/],
    ['a mistake in a course', '# C\n=== lesson\n# L\n## S\nscenario: none\nsay: Hi.', /line 5 of nope/],
  ])('%s gets no package', async (_name, text, place) => {
    expect(await scormOf('nope', text)).toEqual({ zip: {}, out: '', err: expect.stringMatching(place) });
  });
});

describe('a student’s work', async () => {
  const parts = [
    { id: 'first', asks: [false, true, true] },
    { id: 'own-1', asks: null },
  ];
  const none = { lessons: {}, solved: [], handIns: [] };
  const solved = await honest('s1');
  const game = (more: object) => ({ version: 2, handIn: { ...solved.handIn, ...more } });
  const tried = game({ turns: ['Deliver'], verdict: 'not solved' });

  it.each([
    [{ 1: 'seen', 2: 'right' }, [], 25, 'incomplete'],
    [{ 1: 'seen', 2: 'right', 3: 'right' }, [], 50, 'incomplete'],
    [{ 1: 'seen', 2: 'wrong', 3: 'seen' }, ['own-1'], 50, 'completed'],
    [{ 1: 'seen', 2: 'right', 3: 'right' }, ['own-1'], 100, 'passed'],
  ])('%o and %o give %i', (first, ids, score, status) => {
    expect(computeResult(parts, { ...none, lessons: { first }, solved: ids })).toEqual({ score, status });
  });

  it('is read as it was written, but no game of another student, and nothing damaged', () => {
    const work = withGame({ ...none, lessons: { first: { 1: 'seen', 3: 'wrong' } } }, solved, true);
    const { text } = serialiseWork(parts, work);
    expect(text).not.toMatch(/[,;"\n]/);
    expect(parseWork(text, parts, 's1')).toEqual(work);
    expect(parseWork(text, parts, 's2').handIns).toEqual([]);
    expect(parseWork(text.slice(0, -9), parts, 's1')).toEqual({ ...work, handIns: [] });
  });

  it('keeps the best solution through later tries', () => {
    const work = withGame(withGame(none, tried, false), solved, true);
    expect(work).toMatchObject({ solved: ['own-1'], handIns: [solved] });
    expect(withGame(withGame(work, tried, false), game({ hints: 1 }), false)).toEqual(work);
    expect(withGame(work, game({ seed: 1 }), true).handIns).toEqual([game({ seed: 1 })]);
  });

  it('beyond the room, the score stays whole, and tries go before solutions', () => {
    const many = Array.from({ length: 30 }, (_, at) => ({ id: `c-${at}`, asks: null }));
    const games = many.map(({ id }, at) => game({ ...(at === 0 && tried.handIn), challenge: id }));
    const work = games.reduce((before, next) => withGame(before, next, true), none);
    const { text, leftOut } = serialiseWork(many, work);
    const read = parseWork(text, many, 's1');
    expect(text.length).toBeLessThanOrEqual(ROOM);
    expect(read.solved).toEqual(work.solved);
    expect([leftOut.at(-1), read.handIns.length + leftOut.length]).toEqual(['c-0', 30]);
  });
});

describe('the site', () => {
  const api = (answer: unknown = 'true') => ({
    LMSInitialize: () => answer,
    LMSSetValue: (name: string) => String(name !== 'bad'),
    LMSCommit: () => answer,
  });
  const top = (more: object) => {
    const self = { opener: null, ...more };
    return Object.assign(self, { parent: self });
  };

  it('is found above a frame of another origin, and above an opener', () => {
    const foreign = {
      parent: top({ API: api() }),
      get API(): never {
        throw new Error('another origin');
      },
    };
    expect(connect({ parent: foreign })).not.toBeNull();
    expect(connect({ parent: top({ opener: { parent: top({ API: api(true) }) } }) })).not.toBeNull();
  });

  it('is absent if nothing answers, and a refused value is noticed', () => {
    expect([connect(top({})), connect(top({ API: api('false') }))]).toEqual([null, null]);
    const site = connect(top({ API: api() }));
    expect([site?.send({ good: '' }), site?.send({ bad: '', good: '' })]).toEqual([true, false]);
  });
});
