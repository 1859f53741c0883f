/** The workshop's page without a browser: drafts, links, completion, and the layout of a replay. */
import { CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { pageOnFake } from '../../../../test/support/app/page-on-fake.ts';
import { search } from '../../../../test/support/app/search.ts';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { detectFileKind } from '../../course/pages/model/file-kind.ts';
import { openCourseFile, progressText, saveProgress } from '../../course/pages/ui/open-file.ts';
import { allDrafts, deleteDraft, readBackup, saveEdit } from '../../course/path/ui/drafts.ts';
import { encodeStageLink } from '../model/stage-link.ts';
import {
  continueDraft,
  deleteVersion,
  endPass,
  findRelatedDrafts,
  keepVersion,
  mergeDrafts,
  recordPass,
  recordStage,
  replaceCode,
  typeCode,
  useDrafts,
} from '../ui/drafts.ts';
import { completeApi } from '../ui/editor/completion.ts';
import { layOutReplay, MARGIN } from '../ui/replay/layout.ts';
import { builtInStages, openBuiltIn, openLink } from '../ui/stages.ts';

const draft = () => useDrafts.getState()[1];

beforeEach(() => {
  newStorage();
  useDrafts.setState({}, true);
  deleteDraft('1');
});
afterEach(() => vi.unstubAllGlobals());

it('typed code outlasts the files of a whole class', () => {
  typeCode('1', 'mine');
  for (let file = 0; file < 50; file++) replaceCode('1', `file\r\n${file}`);
  expect(draft()).toMatchObject({ code: 'file\n49', earlier: ['mine'] });
  replaceCode('1', 'mine');
  replaceCode('1', 'solution');
  expect(JSON.parse(localStorage.getItem('quorumscope.workshop.1')).earlier).toEqual(['mine']);
});

it('attacked code and code before a slip are kept, but not each keystroke', () => {
  const [{ start }] = builtInStages;
  typeCode('1', `${start}a`);
  keepVersion('1');
  for (const code of [`${start}ab`, `${start}abc`, 'x', 'xy', 'x', '']) typeCode('1', code);
  expect(draft().earlier).toEqual([`${start}abc`, `${start}a`]);
  deleteVersion('1', `${start}a`);
  expect(draft().earlier).toEqual([`${start}abc`]);
});

it('the lesson editor keeps the text from before a slip', () => {
  const texts = [builtInStages[0].text, 'x', 'x, and a few more words', ''];
  for (const text of texts) saveEdit({ id: '1', text });
  expect(readBackup('1')).toBe(texts[0]);
});

it('a corrected title or id offers the old draft, without its pass', () => {
  recordPass('own-old', 'passed');
  typeCode('own-old', 'mine');
  const find = (id, title) => findRelatedDrafts(useDrafts.getState(), 'own-new', { id, title });
  expect(find('b', 'Other')).toHaveLength(1);
  recordStage('own-old', { id: 'a', title: 'Vots', text: '' });
  expect([find('a', 'Votes'), find('b', 'Vots'), find('b', 'Other')].map(({ length }) => length)).toEqual([
    1, 1, 0,
  ]);
  continueDraft('own-new', find('a', 'Votes')[0]);
  expect(useDrafts.getState()['own-new']).toEqual({
    code: 'mine',
    isTyped: true,
    editedAt: expect.any(Number),
    passed: null,
    earlier: ['passed'],
  });
});

it('a pass ends when the same code fails, or when its stage changes', () => {
  const open = (text) => recordStage('1', { id: 'a', title: 'Votes', text });
  recordPass('1', 'old');
  open('weak');
  open('weak');
  endPass('1', 'other');
  expect(draft().passed).toBe('old');
  endPass('1', 'old');
  expect(draft().passed).toBeNull();
  recordPass('1', 'old');
  typeCode('1', 'new');
  const exported = draft();
  open('corrected');
  mergeDrafts({ 1: exported });
  expect(draft()).toMatchObject({ code: 'new', passed: null, earlier: ['old'] });
});

it('Import reads every draft that Export writes', async () => {
  vi.stubGlobal('location', { hash: '#/learn' });
  const fill = (name) => {
    for (let version = 0; version < 60; version++) {
      typeCode('1', `${name} ${version}`);
      keepVersion('1');
    }
  };
  fill('there');
  typeCode('2', '語'.repeat(3_000_000));
  saveEdit({ id: '1', text: '# My lesson' });
  const file = new File([progressText()], 'progress.json');
  newStorage();
  useDrafts.setState({}, true);
  deleteDraft('1');
  fill('here');
  await openCourseFile(pageOnFake(), file, 'progress');
  keepVersion('1');
  expect([draft().earlier.length, useDrafts.getState()[2].code.length]).toEqual([100, 3_000_000]);
  expect(allDrafts()).toMatchObject([{ text: '# My lesson' }]);
});

it('Export writes no file that Import would refuse', () => {
  const page = pageOnFake();
  useDrafts.setState({ 1: { code: 'x'.repeat(2 ** 26) } });
  saveProgress(page);
  expect(page.store.getState().notices.progress.tone).toBe('problem');
});

it('a late pass keeps newer code, also without storage', () => {
  vi.stubGlobal('localStorage', undefined);
  typeCode('1', 'newer');
  recordPass('1', 'older');
  expect(draft()).toMatchObject({ code: 'newer', passed: 'older' });
});

it('a progress file adds its drafts, and leaves newer code in the editor', async () => {
  vi.stubGlobal('location', { hash: '#/learn' });
  recordPass('1', 'there');
  typeCode('1', 'later');
  typeCode('2', 'second');
  const file = new File([progressText()], 'progress.json');
  useDrafts.setState({}, true);
  typeCode('1', 'here');
  await openCourseFile(pageOnFake(), file);
  expect(useDrafts.getState()).toMatchObject({
    1: { code: 'here', passed: 'there', earlier: ['later', 'there'] },
    2: { code: 'second', earlier: [] },
  });
});

it.each([
  ['a later edit', { editedAt: 1 }, { editedAt: 2 }],
  ['no times, but a pass', {}, { passed: 'new' }],
  ['no times, but the old code in its history', {}, { earlier: ['old'] }],
])(
  'newer code in a progress file opens, and the notice says where the other is: %s',
  async (_, here, there) => {
    vi.stubGlobal('location', { hash: '#/learn' });
    const typed = { isTyped: true, passed: null, earlier: [] };
    useDrafts.setState({ 1: { ...typed, code: 'new', ...there } });
    const file = new File([progressText()], 'progress.json');
    useDrafts.setState({ 1: { ...typed, code: 'old', ...here } });
    const page = pageOnFake();
    await openCourseFile(page, file);
    expect(draft()).toMatchObject({ code: 'new', earlier: ['old'] });
    expect(page.store.getState().notices.progress.text).toContain('Earlier draft 1');
  },
);

it('a link has a draft of its own, which survives a corrected stage', () => {
  const [{ text, headline }] = builtInStages;
  const links = [
    { stage: '1' },
    { stage: '1', code: '' },
    { stage: text },
    { stage: text.replace(headline, 'Other') },
  ];
  const opened = links.map((link) => openLink(encodeStageLink(link)).value);
  expect(opened.map(({ source }) => source)).toEqual(['built-in', 'student', 'teacher', 'teacher']);
  const keys = opened.map(({ draftKey }) => draftKey);
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 1, 2, 2]);
  expect(openLink(encodeStageLink(links[2]).slice(0, 50)).ok).toBe(false);
  expect(openBuiltIn('9').problem).toContain('"9"');
});

it('a stage’s file is known under any name', () => {
  for (const { text } of builtInStages) expect(detectFileKind('a.txt', text)).toBe('stage');
});

it.each(['workshop', 'build pbft', 'implement'])('the search finds the workshop by "%s"', (words) => {
  expect(search(words).map(({ hash }) => hash)).toContain('#/workshop');
});

it.each([
  ['me.', expect.arrayContaining(['broadcast', 'quorum'])],
  ["VOTE: {}\nme.got('", ['VOTE']],
  ['  ti', expect.arrayContaining(['timeout'])],
  ['protocol({ state: { a: { b: 1 }, c: [] }, start(me) { me.state.', ['a', 'c']],
  ['const state = { a: 1 } as S;\nme.state.', ['a']],
  ['const first: S = { a: 1 }; protocol({ state: first });\nme.state.', ['a']],
  ['votes.', undefined],
  ['// me.', undefined],
])('completion after %j', (doc, labels) => {
  const found = completeApi(new CompletionContext(EditorState.create({ doc }), doc.length, false));
  expect(found?.options.map(({ label }) => label)).toEqual(labels);
});

it('honest messages begin the views, and a repeated phase is narrow and has no name', () => {
  const arrows = [
    { type: 'VOTE', view: 0 },
    { type: 'VOTE', view: 9, isLie: true },
    { type: 'CHANGE', view: 1, matters: false },
    { type: 'CHANGE', view: 2 },
  ].map((arrow, sent) => ({ sent, matters: true, ...arrow }));
  const { views, phases, x } = layOutReplay(
    { arrows, marks: [], trail: [], end: 4, replicas: [{}, {}] },
    { width: 600, height: 300 },
  );
  expect(views.map(({ view, from, to }) => `${view}: ${from}-${to}`)).toEqual(['0: 0-2', '1: 2-3', '2: 3-4']);
  expect(phases.map(({ at }) => at)).toEqual([0, 3]);
  expect(x(2) - x(1)).toBeLessThan(x(1) - x(0));
});

it('gives a phase with a long name a wider column, so that the names share a row', () => {
  const arrows = ['DECIDED', 'VIEW_CHANGE', 'PROPOSE'].map((type, sent) => ({ type, sent, matters: true }));
  const replay = { arrows, marks: [], trail: [], end: 3, replicas: [{}, {}] };
  const { phases } = layOutReplay(replay, { width: 385, height: 300 });
  expect(phases.map(({ y }) => y)).toEqual([10, 10, 10]);
});

it('keeps a clock apart from the number beside it in a long run', () => {
  const marks = [{ kind: 'timeout', replica: 1, at: 7 }];
  const replay = { arrows: [], marks, trail: [{ replica: 1, at: 8 }], end: 40, replicas: [{}, {}] };
  const { x } = layOutReplay(replay, { width: 500, height: 300 });
  expect(x(8) - x(7)).toBeGreaterThan(16);
  expect(x(40)).toBeCloseTo(500 - MARGIN.right);
});
