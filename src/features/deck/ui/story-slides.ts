/** Turns the story of the open run into slides, one for each turning point. */
import { NOWHERE } from '../../../app/routes/place.ts';
import { encodeSessionHash } from '../../../app/routes/session-link.ts';
import { inParts } from '../../../app/store/playback/in-parts.ts';
import { selectOutcomeKey } from '../../../app/store/playback/run-end.ts';
import type { UiState } from '../../../app/store/state/state.ts';
import { applyNames } from '../../../core/text/display-names.ts';
import { formatCount } from '../../../core/text/names.ts';
import type { TurningPoint } from '../../../session/frames/story.ts';
import { withoutMarks } from '../../../session/narration/text/values.ts';
import { DECK_LIMITS, type Slide } from '../model/deck.ts';
import { refuse, showSlide, TOO_LARGE } from './actions.ts';
import { editDeck, getOpenDeck } from './decks.ts';
import type { Sandbox } from './moment.ts';

/** The slides follow those of the open deck, as one edit. */
export async function addStorySlides(page: Sandbox): Promise<void> {
  const { actions, info } = page.store.getState();
  if (info === null) return;
  if (info.viewer !== undefined)
    return refuse(page, 'A single replica does not know the story. Choose “What is true” first.');
  actions.pause();
  const state = page.store.getState();
  const points = await listAllPoints(page);
  if (points === null) return;
  if (points.length === 0)
    return refuse(page, 'This run has no turning point. Send a payment, or add a fault.');
  const made = await Promise.all(points.map((point) => createSlide(state, point)));
  if (made.some(({ link }) => link === '')) return refuse(page, TOO_LARGE);
  const { slides } = getOpenDeck();
  const room = DECK_LIMITS.slides - slides.length;
  const count = formatCount(made.length, 'slide');
  if (made.length > room)
    return refuse(
      page,
      `This story needs ${count}, but the deck has room for only ${room}. Begin another deck.`,
    );
  editDeck(`making ${count}`, { slides: [...slides, ...made] });
  await showSlide(page, slides.length);
  actions.announce(`The story has become ${count}.`);
}

/** Plays a copy of the run to its end. Null if the user has stopped that, or has moved on. */
async function listAllPoints({ store, engine }: Sandbox): Promise<readonly TurningPoint[] | null> {
  const key = selectOutcomeKey(store.getState());
  let shown: UiState['progress'] = null;
  const progress = (events: number): void => {
    shown = { words: 'Playing the run to its end', events };
    store.setState({ progress: shown });
  };
  // Stop removes the progress, and so does any other move or act.
  const hasLostProgress = (): boolean => shown !== null && store.getState().progress !== shown;
  const isStopped = (): boolean => hasLostProgress() || selectOutcomeKey(store.getState()) !== key;
  const report = await inParts(engine, { progress, isStopped }).outcome();
  const points = isStopped() ? null : (report?.points ?? null);
  if (store.getState().progress === shown) store.setState({ progress: null });
  return points;
}

/** The story's line is the headline. The link is empty if the run is too large for one. */
async function createSlide({ info, frame, catalogue }: UiState, point: TurningPoint): Promise<Slide> {
  // A liar's open choice would take the place of the caption.
  const place = { ...NOWHERE, at: point.cursor, choice: 0 };
  const link = await encodeSessionHash({ session: info?.session, catalogue, place });
  const line = applyNames(withoutMarks(point.text), frame?.names);
  const shorten = (text: string): string => text.slice(0, DECK_LIMITS.titleCharacters);
  return { link: link ?? '', title: shorten(`${info?.protocol.title}: ${line}`), headline: shorten(line) };
}
