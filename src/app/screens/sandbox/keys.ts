/**
 * The keyboard: a table of keys and one listener. Keys that a focused field, control or open dialog needs
 * keep their usual meaning there.
 */

import type { PageServices } from '../../store/hooks/use-store.ts';
import { selectOpenChoice } from '../../store/state/choosing.ts';
import type { SideView } from '../../store/state/side.ts';
import { selectPlaying, type UiState, type UiStore } from '../../store/state/state.ts';
import { selectSubjectReplica } from '../../store/state/subject.ts';
import { copyText } from '../../widgets/copy.ts';
import { describeCopiedLink } from '../../widgets/copy-link.ts';

type Act = (store: UiStore, page: PageServices) => void;

export type LetterKeys = Readonly<Record<string, Act>>;

const move =
  (kind: 'step' | 'round' | 'commit' | 'view-change' | 'turn', back = false): Act =>
  (store) =>
    void store.getState().actions.move({ kind, back });

/** A single replica does not know the turning points. */
const moveToPoint =
  (back: boolean): Act =>
  (store, page) => {
    if (store.getState().info?.viewer === undefined) move('turn', back)(store, page);
  };

const toggleSide =
  (view: SideView): Act =>
  (store) => {
    const { side, actions } = store.getState();
    actions.showSide(side === view ? null : view);
  };

const CONTROL_KEYS: Readonly<Record<string, Act>> = {
  ' ': togglePlay,
  ArrowRight: move('step'),
  ArrowLeft: move('step', true),
  'Shift+ArrowRight': move('round'),
  'Shift+ArrowLeft': move('round', true),
  Delete: dropSelected,
};

const LETTER_KEYS: LetterKeys = {
  c: move('commit'),
  'Shift+c': move('commit', true),
  v: move('view-change'),
  'Shift+v': move('view-change', true),
  j: moveToPoint(false),
  'Shift+j': moveToPoint(true),
  x: crashOrRecover,
  z: (store) => void store.getState().actions.undo(),
  'Shift+z': (store) => void store.getState().actions.redo(),
  s: (store) => void copyLink(store),
  t: toggleSide('table'),
  i: toggleSide('inside'),
  d: (store) => store.getState().actions.setSwapped(!store.getState().swapped),
  u: (store) => void store.getState().actions.untilGoal(false),
  'Shift+u': (store) => void store.getState().actions.untilGoal(true),
  n: (store) => walk(store, false),
  'Shift+n': (store) => walk(store, true),
  w: (store) => store.getState().actions.showWait(),
  b: toggleSide('branches'),
  h: toggleSide('mailbox'),
  g: toggleChangeStory,
  k: takeSeat,
  'Shift+k': seatBeside,
  e: toggleSide('search'),
  '?': (store) => store.getState().actions.setPanel('keys', !store.getState().panels.keys),
  Escape: closeOpen,
};

/** Listens on the window. Returns a function that stops it. */
export function listenForKeys(page: PageServices, moreKeys?: LetterKeys): () => void {
  const { store } = page;
  const onKey = (event: KeyboardEvent) => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    // When a panel's focused button disappears, the focus falls back to the page although the panel is still
    // open.
    if (event.target === document.body && document.querySelector(OPEN_OVER_PAGE) !== null) return;
    const act = actionForKey(event, store.getState(), moreKeys);
    if (act === null) return;
    event.preventDefault();
    act(store, page);
  };
  window.addEventListener('keydown', onKey);
  return () => window.removeEventListener('keydown', onKey);
}

/** Elements that open over the page. */
const OVER_PAGE = ['dialog', '[role=dialog]', '[role=alertdialog]', '[role=menu]', '[role=listbox]'];
const OPEN_OVER_PAGE = OVER_PAGE.join(',');
const TEXT_INPUT = 'input:not([type=range],[type=checkbox],[type=radio])';
const FIELDS = [TEXT_INPUT, 'textarea', 'select', '[contenteditable=true]'].join(',');

/** The act for a key at the focused element, or null. */
export function actionForKey(
  event: Pick<KeyboardEvent, 'key' | 'shiftKey' | 'target'>,
  state: Pick<UiState, 'letterKeys'> & Partial<Pick<UiState, 'isPresenting' | 'progress' | 'panels'>>,
  moreKeys: LetterKeys = {},
): Act | null {
  const place = classifyTarget(event.target);
  if (place === 'field') return null;
  const letter = event.key.length === 1 ? event.key.toLowerCase() : event.key;
  // This sign needs Shift on some keyboards.
  const key = event.shiftKey && letter !== '?' ? `Shift+${letter}` : letter;
  if (isPresentersKey(key, state)) return null;
  const control = CONTROL_KEYS[key];
  // A focused control keeps its own keys.
  if (control !== undefined) return takesKey(place, key) ? null : control;
  if (!state.letterKeys && key !== 'Escape') return null;
  if (/^[0-9]$/.test(key)) return (store) => selectReplica(store, Number(key));
  return LETTER_KEYS[key] ?? moreKeys[key] ?? null;
}

/** Some remote controls send arrows. Escape returns to the slide, unless it has something to stop first. */
function isPresentersKey(key: string, { isPresenting, progress, panels }: Partial<UiState>): boolean {
  if (!isPresenting) return false;
  return key === 'Escape' ? !progress && !panels?.keys : key.startsWith('Arrow');
}

type Place = 'field' | 'control' | 'radio' | 'button' | 'page';

/** True if the focused element needs this one of the control keys. */
function takesKey(place: Place, key: string): boolean {
  if (place === 'radio') return !key.startsWith('Shift+');
  return place === 'button' ? key === ' ' : place !== 'page';
}

function classifyTarget(target: EventTarget | null): Place {
  const element = target as Partial<Element> | null;
  if (typeof element?.closest !== 'function') return 'page';
  if (element.closest(`${FIELDS},${OPEN_OVER_PAGE}`)) return 'field';
  if (element.closest('[role=tablist],[role=slider],[role=separator],[data-arrows]')) return 'control';
  if (element.closest('[role=radiogroup]')) return 'radio';
  if (element.closest('input')) return 'control';
  return element.closest('button,a,summary,[role=button]') ? 'button' : 'page';
}

function togglePlay(store: UiStore): void {
  const { actions } = store.getState();
  const playing = selectPlaying(store.getState());
  if (playing) actions.pause();
  else actions.play();
}

function toggleChangeStory(store: UiStore): void {
  const { cover, actions } = store.getState();
  actions.coverStage(cover === 'change' ? null : 'change');
}

/** Moves through the differences between two branches, or else through the results of a search. */
function walk(store: UiStore, back: boolean): void {
  const { beside, search, actions } = store.getState();
  if (beside !== null) void actions.walkDifference(back);
  else if (search !== null) void actions.walkFound(back);
}

/** Shows the run as the selected replica knows it, or the true state again. */
function takeSeat(store: UiStore): void {
  const { frame, actions } = store.getState();
  const chosen = selectSubjectReplica(store.getState());
  void actions.setLocalView(frame?.viewer === undefined ? chosen : null);
}

/** Shows the selected replica's knowledge beside the true state, or the true state alone. */
function seatBeside(store: UiStore): void {
  const { beside, selection, actions } = store.getState();
  const chosen = selection?.kind === 'replica' ? selection.replica : selectSubjectReplica(store.getState());
  void actions.setLocalViewBeside(beside?.viewer === undefined ? chosen : null);
}

function closeOpen(store: UiStore): void {
  const state = store.getState();
  const { panels, selection, progress, side, cover, beside, actions } = state;
  if (progress !== null) actions.stopSearch();
  else if (panels.keys) actions.setPanel('keys', false);
  else if (cover !== null) actions.coverStage(null);
  // The editor of a choice closes before the choice itself.
  else if (selectOpenChoice(state) !== null && side !== 'compose') actions.closeChoice();
  else if (side !== null) actions.showSide(null);
  else if (state.enlarged !== null) actions.enlarge(null);
  else if (selection !== null) actions.select(null);
  else if (beside?.viewer !== undefined) void actions.setLocalViewBeside(null);
  else if (beside !== null) void actions.standBeside(null);
  else if (state.swapped) actions.setSwapped(false);
  else if (panels.algorithm) actions.setPanel('algorithm', false);
  else if (panels.timeline) actions.setPanel('timeline', false);
}

function selectReplica(store: UiStore, replica: number): void {
  const { info, actions } = store.getState();
  if (info === null) return;
  if (replica >= info.replicas) {
    const text = `There is no R${replica} here: the replicas are R0 to R${info.replicas - 1}.`;
    actions.notify('faults', { tone: 'info', text });
    return;
  }
  actions.select({ kind: 'replica', replica });
  // If a glyph has the focus, the focus moves too, because X acts on the focused replica.
  if (document.activeElement?.closest('[data-replica]')) findGlyphElement(replica)?.focus();
}

/** The replica for fault keys: the focused one, otherwise the selected one. */
function currentReplica(store: UiStore): number | null {
  const focused = document.activeElement?.closest('[data-replica]')?.getAttribute('data-replica');
  if (focused !== null && focused !== undefined) return Number(focused);
  const { selection } = store.getState();
  return selection?.kind === 'replica' ? selection.replica : null;
}

function askForReplica(store: UiStore): void {
  const text = 'Select a replica first: press its number, or click it.';
  store.getState().actions.notify('faults', { tone: 'info', text });
}

function crashOrRecover(store: UiStore): void {
  const replica = currentReplica(store);
  const { frame, actions } = store.getState();
  if (frame === null) return;
  if (replica === null) {
    askForReplica(store);
    return;
  }
  const down = frame.replicas[replica]?.status === 'crashed';
  void actions.intervene({ do: down ? 'recover' : 'crash', replica });
}

function dropSelected(store: UiStore): void {
  const { selection, frame, actions } = store.getState();
  if (selection?.kind !== 'message' || !frame?.inFlight.some((flight) => flight.id === selection.id)) return;
  void actions.intervene({ do: 'drop', message: selection.id }, 'message');
}

const TOO_LARGE = 'This session is too large for a link, so save it as a file.';

async function copyLink(store: UiStore): Promise<void> {
  const { notify } = store.getState().actions;
  const link = import('../../routes/view-state.ts').then(({ linkNow }) => linkNow(store));
  // Also false if the code that writes links could not be loaded.
  const isCopied = await copyText(link.then((text) => text ?? Promise.reject(new Error(TOO_LARGE)))).catch(
    () => false,
  );
  if (isCopied) return notify('share', { tone: 'info', text: describeCopiedLink() });
  const isTooLarge = (await link.catch(() => '')) === null;
  const text = isTooLarge ? TOO_LARGE : 'The link could not be copied: it is in the address bar.';
  notify('share', { tone: 'problem', text });
}

function findGlyphElement(replica: number): SVGGElement | null {
  return document.querySelector<SVGGElement>(`[data-replica="${replica}"]`);
}
