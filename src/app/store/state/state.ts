/**
 * The state of the page: playhead, current frame, selection, open panels. The engine decides everything about
 * the run. The animated time is in clock.ts, so that an animation step renders no component.
 */

import type { StoreApi } from 'zustand/vanilla';
import type { ReplicaId, Slot, TimeUs } from '../../../core/kernel/ids.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import type { FaultEdit, FaultSentence } from '../../../session/frames/fault-sentence.ts';
import type { Fault } from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { Gesture } from '../../../session/frames/gesture.ts';
import type { ChoiceAnswer } from '../../../session/frames/liar-choice.ts';
import type { StopReason } from '../../../session/frames/stop.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';
import type { CatalogueEntry, RestartWith, SessionSource } from '../../../session/run/sources.ts';
import type { PageVerdict } from '../../../session/verdicts/obstacle.ts';
import { type ChoosingActions, type ChoosingState, FIRST_CHOICE } from './choosing.ts';
import type { PlayerMode } from './player.ts';
import type { Preferences } from './preferences.ts';
import type { Selection } from './selection.ts';
import type { CardName, PanelState, SideView } from './side.ts';
import { INITIAL_TEACHING, type TeachingState } from './teaching.ts';
import { INITIAL_TOOLS, type ToolActions, type ToolState } from './tools.ts';

export type PanelName = 'timeline' | 'algorithm' | 'keys' | 'share';
type ThemeChoice = Preferences['theme'];

/** The control that a notice belongs to and appears beside. */
export type ControlId =
  | 'address'
  | 'edition'
  | 'names'
  | 'page'
  | 'scenario'
  | 'parameters'
  | 'faults'
  | 'transfer'
  | 'members'
  | 'files'
  | 'unopened'
  | 'progress'
  | 'transport'
  | 'undo'
  | 'branches'
  | 'search'
  | 'share'
  | 'algorithm'
  | 'message'
  | 'act'
  | 'ledger-bugs'
  | 'minimise'
  | 'own';

export interface Notice {
  readonly tone: 'problem' | 'info';
  readonly text: string;
  /** A link to the nearest existing thing. */
  readonly offer?: { readonly text: string; readonly hash: string };
}

/** The visitor's choice of a reason. It lasts as long as this frame is shown. */
export interface ReasonChoice {
  readonly frame: Frame | null;
  /** Null if the visitor has closed the reason. */
  readonly replica: ReplicaId | null;
  /** Set if the visitor has asked what the replica waits for. */
  readonly prefersWait?: true;
}

/** One of the questions that the open run answers. */
export interface ShownQuestion {
  readonly index: number;
  /** False if the answer is left out, so that a class can predict it. */
  readonly hasAnswer: boolean;
}

/** How playing treats the caption at which it has arrived. */
export interface Reading {
  /** How long it waits at speed 1. */
  readonly ms: number;
  /** True if the caption would only repeat earlier ones, so it is left out. */
  readonly isRoutine: boolean;
}

export const NOTHING_TO_READ: Reading = { ms: 0, isRoutine: false };

export interface UiState extends PanelState, Preferences, ToolState, TeachingState, ChoosingState {
  /** The entries of the scenarios that were opened, for their links. Lists ask `useCatalogue()`. */
  readonly catalogue: readonly CatalogueEntry[];
  /** Null until a session is open. Both change together. */
  readonly frame: Frame | null;
  readonly info: RunInfo | null;
  /** Number of simulated events. During a move it may be ahead of `info`. */
  readonly reach: number;
  /** The frame after the last move or act. Texts use it, so that they do not change on the way. */
  readonly landed: Frame | null;
  /** True if the last move passed exactly one event, as Step does. */
  readonly isAfterStep: boolean;
  /** True if Deliver or Play has led here, so the user has seen the captions before this one. */
  readonly isAfterDeliver: boolean;
  /** The text of the turning point, if Skip ahead has led here. */
  readonly storyLine?: string | undefined;
  readonly verdicts: readonly PageVerdict[];
  /** The clock's time at rest. During an animation clock.ts is ahead of it. */
  readonly displayTime: TimeUs;
  readonly mode: PlayerMode;
  /** At 1, one network delay takes a second; Infinity is as fast as possible. */
  readonly speed: number;
  /** Why the last move ended early, or why the run cannot go on. */
  readonly stopped: StopReason | null;
  /** What a screen reader says in place of the caption, such as "Undone: R3 crashes." Mostly it is empty. */
  readonly spoken: string;
  readonly busy: boolean;
  /** True while a caption is on the screen. Moves then stop at the scenario's turning points. */
  readonly captioned: boolean;
  readonly reading: Reading;
  /** True in the sandbox, where Deliver passes over rounds that hold only resends and waiting. */
  readonly skipsRoutine: boolean;
  /** True if Play sends a payment before each delivery. */
  readonly keepsPaying: boolean;
  readonly selection: Selection | null;
  readonly reasonChoice: ReasonChoice | null;
  /** The slot that the visitor pinned; null follows the run. */
  readonly pinnedSlot: Slot | null;
  /** By the name of a window of the board: how far the user has scrolled it. */
  readonly boardScroll: Readonly<Record<string, number | undefined>>;
  /** The card of the sandbox that the visitor has enlarged. */
  readonly enlarged: CardName | null;
  readonly panels: Readonly<Record<PanelName, boolean>>;
  /** True if the diagram takes the picture's place. */
  readonly swapped: boolean;
  /** True until the sandbox's first step or act. The controls that look back on a run wait for that. */
  readonly isUntouched: boolean;
  /** The enlarged diagram shows the run to its end. */
  readonly showsEnd: boolean;
  /** Null unless Search or the menu has opened a prepared run. */
  readonly question: ShownQuestion | null;
  readonly notices: Readonly<Partial<Record<ControlId, Notice>>>;
}

/** Each promise resolves when the page shows the result. `false` means that a notice gives the reason. */
export interface UiActions extends MoveActions, RunActions, ToolActions, ViewActions, ChoosingActions {
  /**
   * Selects something and pauses the run. Anything but a replica also opens its details in the side panel.
   */
  select(selection: Selection | null): void;
  /** Selects a replica that waits, and shows what it waits for in the dock and in the tab Inside. */
  showWait(): void;
  pinSlot(slot: Slot | null): void;
  /** Without an offset, the window follows the caption again. */
  scrollBoard(name: string, offset: number | undefined): void;
  showSide(view: SideView | null): void;
  setPanel(panel: PanelName, open: boolean): void;
  enlarge(card: CardName | null): void;
  setSwapped(swapped: boolean): void;
  setShowsEnd(showsEnd: boolean): void;
  showQuestion(question: ShownQuestion | null): void;
  setTheme(theme: ThemeChoice): void;
  setLetterKeys(on: boolean): void;
  notify(control: ControlId, notice: Notice | null): void;
}

/** Actions that move the playhead. */
export interface MoveActions {
  move(move: PlayheadMove): Promise<boolean>;
  /** Shows a cursor at once. The clock gets a time from its event to the next one. */
  jumpTo(cursor: number, time?: TimeUs): Promise<boolean>;
  scrubTo(target: number, kind?: 'event' | 'time'): void;
  play(): void;
  pause(): void;
  setSpeed(speed: number): void;
  /** Moves to the next or the previous place of the chosen goal. */
  untilGoal(back: boolean): Promise<boolean>;
  /** Stops a long move. The playhead stays where the move started. */
  stopSearch(): void;
  /** Moves to the next or the previous difference between the two branches. */
  walkDifference(back: boolean): Promise<boolean>;
}

/** Actions that open or change a run. */
export interface RunActions {
  /** With a `viewer`, even the first picture shows only what that replica knows. */
  open(source: SessionSource, at?: number, viewer?: ReplicaId, keepsLetters?: boolean): Promise<boolean>;
  /** Like `open`, but the playhead stays where it is if the other run has the same past up to there. */
  openFromHere(source: SessionSource, at: number): Promise<boolean>;
  restart(changes: RestartWith | Promise<RestartWith>, control?: ControlId): Promise<boolean>;
  /** Acts at the playhead. A future that was seen or planned there is kept as a branch. */
  intervene(intervention: Intervention, control?: ControlId): Promise<boolean>;
  /** Several parts as one act: announced and undone together. Ends at the first part that is refused. */
  interveneAll(parts: readonly Intervention[], control?: ControlId): Promise<boolean>;
  /** Applies a fault, and puts the tool away. A cut or a rule also catches the messages in flight. */
  applyFault(fault: Fault, control?: ControlId): Promise<boolean>;
  /** Changes one fault, and replays the run with the others. */
  editFault(edit: FaultEdit): Promise<boolean>;
  /** Adds or moves a fault on the diagram of the whole run. */
  applyGesture(gesture: Gesture): Promise<boolean>;
  removeFault(key: FaultSentence['key']): Promise<boolean>;
  /** Goes on to the next consequence of a corrupted ledger. */
  followCorruption(): Promise<boolean>;
  /** Changes what the receivers hear in the liar's choice at the playhead. */
  choose(answer: ChoiceAnswer): Promise<boolean>;
  /** The liar tells the truth again, from before the choice at the playhead on. */
  stopLying(liar: ReplicaId): Promise<boolean>;
  /** Lets a further replica join this liar's lie, from its beginning. */
  addLiar(liar: ReplicaId, added: ReplicaId): Promise<boolean>;
  undo(): Promise<boolean>;
  redo(): Promise<boolean>;
  /** Opens another branch at the same simulated time. If it is on the second stage, the two swap places. */
  switchBranch(id: number): Promise<boolean>;
  /** Shows a branch on the second stage; null closes the second stage. */
  standBeside(id: number | null): Promise<void>;
  /**
   * Shows the run without this fault beside the open one.
   * @param stays keeps the playhead where it is, even if the first difference is still to come
   */
  compareWithout(fault: string, stays?: boolean): Promise<boolean>;
  /** Shows the same run under another protocol beside the open one. */
  compareProtocol(protocol: string): Promise<boolean>;
  /** Shows this replica's knowledge beside the true state; null shows the true state alone. */
  setLocalViewBeside(viewer: ReplicaId | null): Promise<void>;
  /** Opens the minimal run as a branch, at the event that violates the verdict. */
  openMinimal(): Promise<boolean>;
}

/** Actions that only change what this store shows. */
export interface ViewActions {
  /** Shows a frame on the way. Texts keep the frame at which the last move ended. */
  showFrame(frame: Frame): void;
  /** Tells the diagram that at least this many events are simulated. */
  extendReach(reach: number): void;
  /** Takes the facts of the same run after a branch was added. */
  setInfo(info: RunInfo): void;
  /** Restores what a link names, without pausing the run. */
  restoreView(view: Pick<UiState, 'side' | 'selection' | 'pinnedSlot' | 'enlarged' | 'reasonChoice'>): void;
  showLessonStep(step: Pick<UiState, 'isAsking' | 'focus' | 'pinnedSlot'>): void;
  /** Closes the reason until the next move. */
  closeReason(): void;
  showCard(card: string | null): void;
  pointAt(markKeys: readonly string[]): void;
  /** Says a sentence in the live region. */
  announce(sentence: string): void;
  setSkipsRoutine(skipsRoutine: boolean): void;
  setKeepsPaying(keepsPaying: boolean): void;
  setCaptioned(captioned: boolean): void;
  setReading(reading: Reading): void;
  setPresenting(isPresenting: boolean): void;
  setHidesTools(hidesTools: boolean): void;
  setHidesFuture(hidesFuture: boolean): void;
  setSlideTitle(slideTitle: string | null): void;
  setUnseen(isUnseen: boolean): void;
  /** Unlike `setTheme`, it stores nothing. */
  setThemeForVisit(theme: ThemeChoice): void;
}

export type UiStore = StoreApi<UiState & { readonly actions: UiActions }>;

/** The number of events done at the playhead. */
export function selectCursor({ frame }: Pick<UiState, 'frame'>): number {
  return frame?.cursor ?? 0;
}

/** The notes that a session has pinned to the playhead's moment, each on a line of its own. */
export function selectPinnedText(state: Pick<UiState, 'frame' | 'info'>): string {
  const here = state.info?.notes.filter(({ cursor }) => cursor === selectCursor(state)) ?? [];
  return here.map(({ text }) => text).join('\n');
}

export function selectPlaying({ mode }: Pick<UiState, 'mode'>): boolean {
  return mode === 'playing';
}

export function selectHasFaults({ info }: Pick<UiState, 'info'>): boolean {
  return info !== null && (info.hasFaults.own || info.hasFaults.prepared);
}

/** The view that the panel shows. */
export function selectPanelView({ side, restingTab }: PanelState): SideView {
  return side ?? restingTab;
}

/** A single replica does not know the future. */
export function selectShowsEnd({
  swapped,
  showsEnd,
  info,
  hidesFuture,
}: Pick<UiState, 'swapped' | 'showsEnd' | 'info' | 'hidesFuture'>): boolean {
  return swapped && showsEnd && !hidesFuture && info?.viewer === undefined;
}

/** True if two runs are shown side by side. A replica's knowledge beside the truth is only one run. */
export function selectIsCompared({ beside }: Pick<UiState, 'beside'>): boolean {
  return beside !== null && beside.viewer === undefined;
}

/** The notices with one control's notice replaced, or removed for null. */
export function withNotice(
  state: Pick<UiState, 'notices'>,
  control: ControlId,
  notice: Notice | null,
): UiState['notices'] {
  const { [control]: _, ...others } = state.notices;
  return notice === null ? others : { ...others, [control]: notice };
}

/**
 * The notices that stay after the visitor's next act. Hints disappear; problems and notices about the page or
 * a link stay until they are dismissed.
 */
export function lastingNotices({ notices }: Pick<UiState, 'notices'>): UiState['notices'] {
  const lasting = Object.entries(notices).filter(
    ([control, { tone }]) =>
      ['own', 'page', 'address', 'edition', 'names'].includes(control) || tone === 'problem',
  );
  return lasting.length === Object.keys(notices).length ? notices : Object.fromEntries(lasting);
}

export function initialState(kept: Preferences): UiState {
  return {
    catalogue: [],
    frame: null,
    info: null,
    landed: null,
    isAfterStep: false,
    isAfterDeliver: false,
    reach: 0,
    verdicts: [],
    displayTime: 0,
    mode: 'idle',
    speed: 1,
    stopped: null,
    spoken: '',
    busy: false,
    captioned: false,
    reading: NOTHING_TO_READ,
    skipsRoutine: false,
    keepsPaying: false,
    offersChoices: false,
    choosing: FIRST_CHOICE,
    taskChoice: null,
    selection: null,
    reasonChoice: null,
    pinnedSlot: null,
    boardScroll: {},
    enlarged: null,
    side: null,
    restingTab: 'inside',
    panels: { timeline: false, algorithm: false, keys: false, share: false },
    swapped: false,
    isUntouched: true,
    showsEnd: false,
    question: null,
    notices: {},
    ...kept,
    ...INITIAL_TOOLS,
    ...INITIAL_TEACHING,
  };
}

/** The picture of a loop needs the whole width. */
export function withLoopShown({ panels }: UiState): Partial<UiState> {
  return { cover: 'loop', swapped: false, panels: { ...panels, algorithm: false } };
}
