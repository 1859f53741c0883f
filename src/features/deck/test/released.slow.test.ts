/** Pins and lecture drafts open whole. Each release wrote its own entry of `lectures.json`. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { describeScreen, sandboxPage } from '../../../../test/support/app/deck.ts';
import { openAddress } from '../../../app/screens/sandbox/open-address.ts';
import { lessonCalls } from '../../course/lessons/ui/calls.ts';
import { deckFromPins } from '../migrations/ui/pins.ts';
import { withoutNotes } from '../model/deck.ts';
import { openSlide } from '../ui/actions.ts';

const readReleased = (name: string) =>
  JSON.parse(readFileSync(new URL(`../../../../test/golden/released/${name}`, import.meta.url), 'utf8'));

const lectures = readReleased('lectures.json');

/** Returns the deck, and what the class sees at each of its slides in the students' copy. */
async function presentPins(open: (page) => Promise<unknown>) {
  const page = sandboxPage();
  await open(page);
  const { info, catalogue, notices } = page.store.getState();
  expect(notices.address).toBeUndefined();
  const deck = await deckFromPins(info, catalogue);
  const screens = [];
  for (const slide of withoutNotes(deck).slides) {
    expect(await openSlide(page, slide, true)).toBeNull();
    screens.push(await describeScreen(page));
  }
  return { deck, screens, texts: screens.flatMap(({ caption }) => caption.headline.split('\n')) };
}

it.each(lectures)('the pins of $release open as a deck', async ({ link, notes, traceHashes }) => {
  const { deck, screens, texts } = await presentPins((page) => openAddress(page, link));
  expect(texts).toEqual(notes.map(({ text }) => text));
  expect(screens.map(({ traceHash }) => traceHash)).toEqual(traceHashes);
  expect(deck.slides.map(({ hide }) => hide)).toEqual([true, true, false]);
});

it('so do those of the first release', async () => {
  const { link, record } = readReleased('sessions.json').find(({ record }) =>
    record.file.includes('"notes"'),
  );
  const { screens } = await presentPins((page) => openAddress(page, link));
  expect(screens.map(({ place, caption }) => ({ cursor: place.at, text: caption.headline }))).toEqual(
    JSON.parse(record.file).session.notes.map(({ cursor, text }) => ({ cursor, text })),
  );
});

it('so do those of another branch', async () => {
  const notes = [6, 20].map((cursor) => ({ cursor, text: `Note ${cursor}` }));
  const crash = { atMs: 40, do: 'crash', replica: 3 };
  const branches = [
    { id: 1, seen: 20, run: { commands: [], notes } },
    { id: 2, from: 1, cursor: 9 },
  ];
  const session = { scenario: 'first-light', commands: [crash], notes: [notes[0]], branches, edition: 9 };
  const { texts } = await presentPins(({ actions }) =>
    actions.open({ kind: 'json', value: { version: 1, session } }),
  );
  expect(texts).toEqual(['Note 6', 'Note 20']);
});

it.each(lectures)('the lecture draft of $release plays', async ({ draft, notes }) => {
  const { engine } = sandboxPage();
  const shots = [];
  for (const step of [2, 3, 4]) shots.push((await lessonCalls(engine).lessonStep(draft, {}, step)).shot);
  expect(shots.map(({ caption }) => caption).join(' ')).toBe(notes.map(({ text }) => text).join(' '));
  expect(shots.map(({ to }) => to)).toEqual([...new Set(notes.map(({ cursor }) => cursor))]);
});
