/**
 * Earlier releases pinned notes to the moments of a session. Each such moment becomes a slide. The notes were
 * written for the class, so they also stay in the slide's session, where the caption shows them.
 */
import { NOWHERE } from '../../../../app/routes/place.ts';
import { encodeSessionHash, toSessionFile } from '../../../../app/routes/session-link.ts';
import { LINK_LIMITS } from '../../../../core/scenario/links/limits.ts';
import type { Note, SessionFile } from '../../../../core/scenario/types.ts';
import type { RunInfo } from '../../../../session/open/run-info.ts';
import type { CatalogueEntry } from '../../../../session/run/sources.ts';
import { DECK_LIMITS, type Deck, type Slide } from '../../model/deck.ts';

type Session = SessionFile['session'];

export async function deckFromPins(info: RunInfo, catalogue: readonly CatalogueEntry[]): Promise<Deck> {
  const { branches = [], notes: _, ...base } = toSessionFile(info).session;
  const others = branches.flatMap(({ run }) => (run === undefined ? [] : { ...base, ...run }));
  const slides = new Map<string, Slide>();
  // The engine has written these sessions.
  for (const session of [{ ...base, notes: info.notes }, ...others] as readonly Session[]) {
    const { notes = [] } = session;
    for (const cursor of new Set(notes.map((note) => note.cursor))) {
      const here = notes.filter((note) => note.cursor === cursor);
      // Branches repeat the notes of their common past.
      const key = JSON.stringify(here);
      if (!slides.has(key)) slides.set(key, await createSlide(session, here, catalogue));
    }
  }
  return { title: info.scenario.title, slides: [...slides.values()].slice(0, DECK_LIMITS.slides) };
}

async function createSlide(
  session: Session,
  notes: readonly Note[],
  catalogue: readonly CatalogueEntry[],
): Promise<Slide> {
  const place = { ...NOWHERE, at: notes[0]?.cursor ?? 0 };
  const linkTo = (linked: Session) =>
    encodeSessionHash({ session: { version: 1, session: linked }, catalogue, place });
  const whole = await linkTo(session);
  // Many long notes in each of many slides would not fit into the browser's storage.
  const link = whole && whole.length <= LINK_LIMITS.comfortable ? whole : await linkTo({ ...session, notes });
  const note = notes.map(({ text }) => text).join('\n');
  const title = note.slice(0, DECK_LIMITS.titleCharacters);
  return { link: link ?? '', title, note, hide: notes.some(({ cue }) => cue) };
}
