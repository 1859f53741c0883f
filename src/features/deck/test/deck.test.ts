/** A deck as a file, a link and a draft, also when it is broken. */
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { sandboxPage } from '../../../../test/support/app/deck.ts';
import { linkForSharing } from '../../../app/routes/for-sharing.ts';
import { openCourseFile, progressText } from '../../course/pages/ui/open-file.ts';
import { DECK_LIMITS, isForStudents, readDeck, toDeckFile, withoutNotes } from '../model/deck.ts';
import { createQrCode, MAX_QR_CHARACTERS } from '../model/qr-code.ts';
import { addMoment, removeSlide, replaceSlide, showSlide, togglePresenting, walk } from '../ui/actions.ts';
import {
  decks,
  editSlide,
  getOpenDeck,
  keepDeck,
  lendDeck,
  moveSlide,
  openDeck,
  undoEdit,
  viewDeck,
} from '../ui/decks.ts';
import { deckHash, hashOfStudentsFile, readLinkedDeck } from '../ui/link.ts';
import { deckRoute } from '../ui/route.ts';
import { chooseView } from '../ui/slide-view.ts';
import { addStorySlides } from '../ui/story-slides.ts';
import { useTab } from '../ui/tab.ts';

const slideAt = (at: number) => ({ link: `#/pbft/first-light?at=${at}`, note: `<b>Secret</b> ${at}` });
const deck = { title: 'Crashes', slides: [slideAt(6), { ...slideAt(9), hide: true }, slideAt(20)] };
const fileOf = (slides: unknown) => ({ version: 1, deck: { title: 'Crashes', slides } });
const throughLink = (sent, reader) => readLinkedDeck(deckRoute.read(deckHash(sent, reader)).value.file);

beforeEach(() => openDeck());
afterAll(() => decks.useEntries.setState({}, true));

it('a link holds the whole deck, and the students’ link no note', () => {
  expect(throughLink(deck).value).toEqual({ deck, mistakes: [], edit: true });
  const { slides } = throughLink(deck, 'students').value.deck;
  expect(slides).toEqual(deck.slides.map(({ link, hide }) => ({ link, hide })));
});

it('a headline or a picture raises the version, because a page of 0.9.0 would lose it', () => {
  expect(toDeckFile(deck).version).toBe(1);
  for (const own of [{ headline: '<b>Why?</b>' }, { picture: 'log' }]) {
    const changed = { ...deck, slides: [{ ...slideAt(6), ...own }] };
    expect(toDeckFile(changed).version).toBe(2);
    expect(throughLink(changed).value).toMatchObject({ deck: changed, mistakes: [] });
  }
  const wrong = [{ picture: 'photo' }, { headline: 7 }, { headline: 'x'.repeat(201) }];
  const { mistakes } = readDeck(fileOf(wrong.map((own) => ({ ...slideAt(6), ...own })))).value;
  expect(mistakes.map((text) => text.match(/slides\/\d\/(\w+)/)[1])).toEqual(wrong.flatMap(Object.keys));
});

it('a damaged link is refused, and a deck may be too long for one', () => {
  expect(readLinkedDeck(deckRoute.read(deckHash(deck).slice(0, -9)).value.file).ok).toBe(false);
  expect(deckHash({ ...deck, title: 'x'.repeat(5_000_000) })).toBeNull();
});

it('students get the slides of a file that is too long for a link, but not of one with a mistake', () => {
  const long = { deck: { ...withoutNotes(deck), title: 'x'.repeat(5_000_000) }, mistakes: [] };
  const read = readLinkedDeck(deckRoute.read(hashOfStudentsFile(long)).value.file);
  expect(isForStudents(read.value)).toBe(true);
  expect(isForStudents(readDeck(fileOf([{ link: '#/pbft', hide: 'yes' }])).value)).toBe(false);
});

it.each([
  [{ ...toDeckFile(deck), version: 3 }, /found 3/],
  [{ version: 1, deck: {} }, /at \/deck\/slides/],
  [fileOf(Array(DECK_LIMITS.slides + 1).fill(slideAt(6))), /200 slides, found 201/],
])('a file is refused: %#', (file, problem) => {
  expect(readDeck(file).problem).toMatch(problem);
});

it('a slide with a mistake is named, and keeps what can be read', () => {
  const slides = [
    slideAt(6),
    null,
    { note: 'Lost link' },
    { ...slideAt(9), hide: 'yes' },
    { ...slideAt(9), x: 1 },
  ];
  const { deck: read, mistakes } = readDeck(fileOf(slides)).value;
  expect(mistakes.map((text) => text.match(/\d+/)[0])).toEqual(['2', '3', '4', '5']);
  expect(read.slides).toEqual([
    slideAt(6),
    { link: '' },
    { link: '', note: 'Lost link' },
    slideAt(9),
    slideAt(9),
  ]);
});

it('a slide never leads to another site', () => {
  const { slides } = readDeck(fileOf([{ link: 'https://example.org/q/#/pbft?at=3' }])).value.deck;
  expect(slides).toEqual([{ link: '#/pbft?at=3' }]);
});

it.each(['', '#3.cutoff', '#/pbft/no-such-run', '#/learn'])(
  'the show goes on after the link %j',
  async (link) => {
    const page = sandboxPage();
    viewDeck({ deck: { ...deck, slides: deck.slides.with(1, { link }) }, mistakes: [] });
    await showSlide(page, 0);
    await walk(page, false);
    expect(page.store.getState().notices.address.text).toMatch(/^Slide 2 /);
    await walk(page, false);
    expect(page.store.getState()).toMatchObject({ frame: { cursor: 20 } });
    expect(page.store.getState().notices).toEqual({});
  },
);

it('of several quick presses, the last one decides', async () => {
  const page = sandboxPage();
  viewDeck({ deck, mistakes: [] });
  await Promise.all([showSlide(page, 0), ...[false, false, false, true].map((back) => walk(page, back))]);
  expect(page.store.getState()).toMatchObject({ frame: { cursor: 9 }, hidesFuture: true });
});

it('Page Down first answers a prediction, up to the next slide, also after a what-if', async () => {
  const page = sandboxPage();
  const describePlace = () => [useTab.getState().index, page.store.getState().frame.cursor];
  viewDeck({ deck, mistakes: [] });
  await showSlide(page, 1);
  useTab.setState({ showsTools: true });
  await page.actions.intervene({ do: 'crash', replica: 0 });
  await walk(page, false);
  expect(describePlace()).toEqual([1, 20]);
  expect(page.store.getState()).toMatchObject({ hidesFuture: false, info: { interventions: [] } });
  await walk(page, false);
  expect(describePlace()).toEqual([2, 20]);
});

it('the answer to one prediction does not give away the next', async () => {
  const page = sandboxPage();
  viewDeck({
    deck: { ...deck, slides: deck.slides.map((slide) => ({ ...slide, hide: true })) },
    mistakes: [],
  });
  await showSlide(page, 0);
  await walk(page, false);
  expect(page.store.getState()).toMatchObject({ hidesFuture: true, frame: { cursor: 9 } });
});

it.each([
  ['R0 is down.', undefined],
  ['Who leads now?', 'Who leads now?'],
])('Replace keeps only a headline of the lecturer’s own: %s', async (headline, kept) => {
  const page = sandboxPage();
  viewDeck({
    deck: { ...deck, slides: [{ ...slideAt(6), title: 'PBFT: R0 is down.', headline }] },
    mistakes: [],
  });
  await showSlide(page, 0);
  await replaceSlide(page, 0);
  expect(getOpenDeck().slides[0].headline).toBe(kept);
});

it.each([
  ['open=inspector&tab=faults', undefined, 'both'],
  ['open=board', undefined, 'log'],
  ['open=diagram', undefined, 'diagram'],
  ['beside=R2', undefined, 'comparison'],
  ['open=change', undefined, 'tool'],
  ['tool=mailbox', undefined, 'panel'],
  ['open=inspector&tab=inside', undefined, 'large-panel'],
  ['open=algorithm', undefined, 'listing'],
  ['tool=mailbox', 'ring', 'ring'],
])('a slide with %s and the picture %s shows: %s', async (view, picture, expected) => {
  const page = sandboxPage();
  await page.actions.open({ kind: 'catalogue', id: 'first-light' });
  viewDeck({ deck: { ...deck, slides: [{ link: `#/pbft/first-light?at=9&${view}` }] }, mistakes: [] });
  await showSlide(page, 0);
  await replaceSlide(page, 0);
  await showSlide(page, 0);
  expect(chooseView(page.store.getState(), picture)).toBe(expected);
});

it('a story adds a slide for each turning point up to its end, and one Undo takes them back', async () => {
  const page = sandboxPage();
  viewDeck({ deck, mistakes: [] });
  await page.actions.open({ kind: 'catalogue', id: 'first-light' });
  await page.actions.intervene({ do: 'crash', replica: 0 });
  const { points } = await page.engine.outcome();
  expect(points.length).toBeGreaterThan(2);
  await addStorySlides(page);
  expect(getOpenDeck().slides).toHaveLength(3 + points.length);
  for (const { cursor, at } of points) {
    expect(page.store.getState().frame).toMatchObject({ cursor, at });
    await walk(page, false);
  }
  undoEdit();
  expect(getOpenDeck()).toEqual(deck);

  const almostFull = { ...deck, slides: Array(DECK_LIMITS.slides - 1).fill(slideAt(6)) };
  viewDeck({ deck: almostFull, mistakes: [] });
  await addStorySlides(page);
  expect(getOpenDeck()).toEqual(almostFull);
  expect(page.store.getState().notices.share.tone).toBe('problem');
});

it('a long story shows its progress, and Stop makes no slide', async () => {
  const page = sandboxPage();
  viewDeck({ deck, mistakes: [] });
  await page.actions.open({ kind: 'catalogue', id: 'first-light' });
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const shown = [];
  const answerPart = async () => {
    now += 1000;
    shown.push(page.store.getState().progress?.events);
    if (shown.length === 3) page.actions.stopSearch();
    return shown.length > 3 ? page.engine.outcome() : { simulated: now };
  };
  await addStorySlides({ ...page, engine: { answerPart } });
  expect(shown).toEqual([undefined, 1000, 2000]);
  expect(page.store.getState().progress).toBeNull();
  expect(getOpenDeck()).toEqual(deck);
});

it('students get the slides, which they can neither edit nor store by a key', async () => {
  const opensSlides = (sent, reader) => isForStudents(throughLink(sent, reader).value);
  expect([opensSlides(deck, 'students'), opensSlides(withoutNotes(deck), 'lecturer')]).toEqual([true, false]);
  const page = sandboxPage();
  const [own, drafts] = [useTab.getState(), decks.useEntries.getState()];
  const giveBack = lendDeck(withoutNotes(deck));
  await showSlide(page, 0);
  await addMoment(page);
  await togglePresenting(page);
  expect(useTab.getState().isPresenting).toBe(true);
  giveBack();
  expect([useTab.getState(), decks.useEntries.getState()]).toEqual([own, drafts]);
});

it('Undo takes back each edit, and a full deck takes no further slide', async () => {
  const page = sandboxPage();
  viewDeck({ deck, mistakes: [] });
  await page.actions.open({ kind: 'catalogue', id: 'first-light' }, 12);
  const versions = [];
  for (const edit of [
    () => addMoment(page),
    () => moveSlide(1, 3),
    () => replaceSlide(page, 0),
    () => removeSlide(1),
    () => ['W', 'Why?'].map((note) => editSlide('the note', 2, { note }, true)),
  ]) {
    versions.push(getOpenDeck());
    await edit();
  }
  expect(getOpenDeck().slides.map(({ link, note }) => [link.split('at=')[1], note])).toEqual([
    ['12', slideAt(6).note],
    ['20', slideAt(20).note],
    ['12', 'Why?'],
  ]);
  for (const version of versions.reverse()) {
    undoEdit();
    expect(getOpenDeck()).toEqual(version);
  }
  viewDeck({ deck: { ...deck, slides: Array(DECK_LIMITS.slides).fill(slideAt(6)) }, mistakes: [] });
  await addMoment(page);
  expect(getOpenDeck().slides).toHaveLength(DECK_LIMITS.slides);
  expect(page.store.getState().notices.share.tone).toBe('problem');
});

it('Undo leaves the work of another tab alone', () => {
  viewDeck({ deck, mistakes: [] });
  removeSlide(0);
  const fromOtherTab = { ...getOpenDeck(), title: 'Lies' };
  decks.save(useTab.getState().id, fromOtherTab);
  undoEdit();
  expect(getOpenDeck()).toEqual(fromOtherTab);
});

it('a deck that is only looked at outlasts a reload, and becomes a draft with its first edit', async () => {
  const stored = new Map();
  vi.stubGlobal('sessionStorage', { getItem: (key) => stored.get(key), setItem: stored.set.bind(stored) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const drafts = () => Object.values(decks.useEntries.getState());
  decks.useEntries.setState({}, true);
  keepDeck(deck);
  viewDeck(throughLink(withoutNotes(deck)).value);
  await showSlide(sandboxPage(), 1);
  expect(drafts()).toEqual([deck]);
  // The query loads the module anew, as a reload does.
  const reloaded = await import('../ui/decks.ts?reloaded');
  expect(reloaded.getOpenDeck()).toEqual(withoutNotes(deck));
  removeSlide(0);
  expect(drafts()).toEqual([deck, withoutNotes({ ...deck, slides: deck.slides.slice(1) })]);
  decks.remove(useTab.getState().id);
  expect(getOpenDeck().slides).toEqual([]);
});

it('Share offers the handout of a deck without its notes', () => {
  const shared = linkForSharing(`https://example.org/q/${deckHash(deck)}&handout=1`);
  expect(shared).toBe(`https://example.org/q/${deckHash(deck, 'students')}&handout=1`);
});

it('Export under Learn takes the decks along with the other drafts', async () => {
  vi.stubGlobal('location', { hash: '#/learn' });
  onTestFinished(() => void vi.unstubAllGlobals());
  decks.useEntries.setState({}, true);
  keepDeck(deck);
  const { decks: exported, ...progress } = JSON.parse(progressText());
  decks.useEntries.setState({}, true);
  const file = new File([JSON.stringify({ ...progress, decks: [...exported, ...exported, 7] })], 'a.json');
  await openCourseFile(sandboxPage(), file, 'progress');
  expect(Object.values(decks.useEntries.getState())).toEqual([deck]);
});

it('a QR code needs an address that a phone can reach, and a short run', () => {
  for (const site of ['http://localhost:5173/', 'http://127.0.0.1/q/', 'http://[::1]:80/', 'file:///q.html'])
    expect(createQrCode(site, '#/pbft').refusal).toBe('local');
  const site = 'https://localhost.example.org/';
  expect(createQrCode(site, 'x'.repeat(MAX_QR_CHARACTERS - site.length)).svg).toMatch(/^<svg/);
  for (const hash of [null, 'x'.repeat(MAX_QR_CHARACTERS)])
    expect(createQrCode(site, hash).refusal).toBe('long');
});
