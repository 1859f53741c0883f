/**
 * The decks of this browser, and the edits of the open one. Each is saved at once, and other tabs follow it.
 * A deck from a link or a file stays in its tab, until its first edit makes it a draft.
 */
import * as v from 'valibot';
import { create } from 'zustand';
import { readJson, tabStorage, tryWrite } from '../../../app/store/state/web-storage.ts';
import { createSharedEntries, type SharedEntries } from '../../course/path/ui/shared-entries.ts';
import { type Deck, type ReadDeck, readDeck, type Slide, toDeckFile } from '../model/deck.ts';
import { NO_DECK, useTab } from './tab.ts';

const VIEWED_KEY = 'quorumscope.deck-viewed';
const LENT_ID = 'students';
const MAX_UNDOS = 100;
const MAX_RECENT = 3;

const printDeck = (deck: Deck): string => JSON.stringify(toDeckFile(deck));

export const decks: SharedEntries<Deck> = createSharedEntries<Deck>({
  prefix: 'quorumscope.deck.',
  parse(text) {
    const read = readDeck(JSON.parse(text));
    return read.ok ? read.value.deck : null;
  },
  print: printDeck,
});

/** The deck that this tab only looks at, under the id that its draft would get. A reload keeps it. */
const useViewed = create<Readonly<Record<string, Deck>>>(loadViewed);

function loadViewed(): Record<string, Deck> {
  const stored = readJson(VIEWED_KEY, tabStorage);
  if (!v.is(v.object({ id: v.string(), file: v.unknown() }), stored)) return {};
  const read = readDeck(stored.file);
  return read.ok ? { [stored.id]: read.value.deck } : {};
}

/** What was wrong in the file or the link of the open deck. */
export const useMistakes = create<readonly string[]>(() => []);

interface Edit {
  /** What Undo takes back, as in "removing slide 3". */
  readonly name: string;
  readonly before: Deck;
  readonly after: Deck;
  /** The slide that was selected before. */
  readonly index: number;
}

const useEdits = create<readonly Edit[]>(() => []);

/** It is saved only when it is first edited. */
const NEW_DECK: Deck = {
  title: `Lecture of ${new Date().toLocaleDateString('en-GB', { day: 'numeric', month: 'long' })}`,
  slides: [],
};

export function findDeck(id: string): Deck | undefined {
  return decks.useEntries.getState()[id] ?? useViewed.getState()[id];
}

export function getOpenDeck(): Deck {
  return findDeck(useTab.getState().id ?? '') ?? NEW_DECK;
}

export function useOpenDeck(): Deck {
  const id = useTab((tab) => tab.id ?? '');
  const viewed = useViewed((all) => all[id]);
  return decks.useEntries((all) => all[id]) ?? viewed ?? NEW_DECK;
}

export interface SavedDeck extends Deck {
  readonly id: string;
}

/** The newest comes first. */
export function useSavedDecks(): readonly SavedDeck[] {
  return Object.entries(decks.useEntries())
    .map(([id, deck]) => ({ ...deck, id, title: deck.title || 'Lecture' }))
    .sort((a, b) => b.id.localeCompare(a.id));
}

/** The decks that the sandbox offers to continue. The list of drafts has them all. */
export function useRecentDecks(): readonly SavedDeck[] {
  const openId = useTab((tab) => tab.id);
  return useSavedDecks()
    .filter(({ id, slides }) => id !== openId && slides.length > 0)
    .slice(0, MAX_RECENT);
}

/** Without an id, it opens a new deck. */
export function openDeck(id = createId(), place: Partial<ReturnType<typeof useTab.getState>> = {}): void {
  useTab.setState({ ...NO_DECK, id, ...place });
  useEdits.setState([], true);
  useMistakes.setState([], true);
}

/** Opens a deck from elsewhere, or the draft that equals it. */
export function viewDeck({ deck, mistakes }: ReadDeck, place?: Parameters<typeof openDeck>[1]): void {
  const draft = findEqualDraft(deck);
  const id = draft ?? createId();
  if (draft === undefined) {
    useViewed.setState({ [id]: deck }, true);
    tryWrite(() => tabStorage.setItem(VIEWED_KEY, JSON.stringify({ id, file: toDeckFile(deck) })));
  }
  openDeck(id, place);
  useMistakes.setState(mistakes, true);
}

/** Presents a deck to a student, and stores nothing. Returns a function that brings the open deck back. */
export function lendDeck(deck: Deck): () => void {
  const before = useTab.getState();
  useViewed.setState({ [LENT_ID]: deck });
  useTab.setState({ ...NO_DECK, id: LENT_ID, isPresenting: true, isForStudents: true });
  return () => {
    // A dropped file may have opened another deck meanwhile.
    if (useTab.getState().isForStudents) useTab.setState(before);
  };
}

/** The deck becomes a draft, unless an equal one exists. Returns the draft's id. */
export function keepDeck(deck: Deck): string {
  const id = findEqualDraft(deck) ?? createId();
  decks.save(id, deck);
  return id;
}

/** Returns its id. */
function findEqualDraft(deck: Deck): string | undefined {
  const text = printDeck(deck);
  return Object.entries(decks.useEntries.getState()).find(([, kept]) => printDeck(kept) === text)?.[0];
}

/** Ids rise with time. Chance keeps two tabs apart. */
function createId(): string {
  return `${Date.now()}-${Math.random().toString(36).slice(2, 8)}`;
}

/** @param joins true for typing, so that one Undo takes back the whole text */
export function editDeck(name: string, changes: Partial<Deck>, joins = false): void {
  const { id: openId, index } = useTab.getState();
  const id = openId ?? createId();
  const before = getOpenDeck();
  const after = { ...before, ...changes };
  const edits = listUndoable(useEdits.getState(), before);
  const last = edits.at(-1);
  const next =
    joins && last?.name === name
      ? edits.with(-1, { ...last, after })
      : [...edits, { name, before, after, index }];
  useEdits.setState(next.slice(-MAX_UNDOS), true);
  decks.save(id, after);
  useTab.setState({ id });
  if (id in useViewed.getState()) forgetViewed();
}

/** Otherwise it would return when its draft is deleted. */
function forgetViewed(): void {
  useViewed.setState({}, true);
  tryWrite(() => tabStorage.setItem(VIEWED_KEY, 'null'));
}

export function editSlide(name: string, index: number, changes: Partial<Slide>, joins = false): void {
  const slides = getOpenDeck().slides.map((slide, at) => (at === index ? { ...slide, ...changes } : slide));
  editDeck(name, { slides }, joins);
}

export function moveSlide(from: number, to: number): void {
  const { slides } = getOpenDeck();
  const slide = slides[from];
  if (slide === undefined || from === to || slides[to] === undefined) return;
  editDeck(`moving slide ${from + 1}`, { slides: slides.toSpliced(from, 1).toSpliced(to, 0, slide) });
  useTab.setState({ index: to });
}

/** After another tab has changed the deck, Undo would destroy that tab's work. */
function listUndoable(edits: readonly Edit[], deck: Deck): readonly Edit[] {
  const after = edits.at(-1)?.after;
  return after === deck || (after && printDeck(after) === printDeck(deck)) ? edits : [];
}

/** The name of the edit that Undo takes back; undefined for none. */
export function useLastEdit(): string | undefined {
  return listUndoable(useEdits(), useOpenDeck()).at(-1)?.name;
}

export function undoEdit(): void {
  const { id } = useTab.getState();
  const edits = listUndoable(useEdits.getState(), getOpenDeck());
  const last = edits.at(-1);
  if (id === null || last === undefined) return;
  useEdits.setState(edits.slice(0, -1), true);
  decks.save(id, last.before);
  useTab.setState({ index: last.index });
}
