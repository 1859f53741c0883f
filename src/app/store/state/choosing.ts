/** Which of the liars' choices the sandbox shows. The selected options themselves are part of the run. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { ChoiceAnswer, LiarChoice, OptionId } from '../../../session/frames/liar-choice.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';
import type { PlayerMode } from './player.ts';

/** It lasts until the playhead leaves the moment of the choices. */
export interface Choosing {
  /** Several choices at one moment are shown one after the other. */
  readonly index: number;
  readonly isClosed: boolean;
  /** Set if Play waits for this choice: it has `stopped` here, or was `pressed` here. */
  readonly play?: 'stopped' | 'pressed';
}

export const FIRST_CHOICE: Choosing = { index: 0, isClosed: false };

/** The rounds in which a task's liar may speak, and the selected one. */
export interface TaskTiming {
  readonly rounds: readonly number[];
  readonly round: number;
  readonly choose: (round: number) => Promise<unknown>;
}

/** A choice that a task puts on the ring before its liar speaks. The open run knows nothing of it. */
export interface TaskChoice {
  readonly choice: LiarChoice;
  /** The names of its values, which nobody may have sent yet. */
  readonly names?: Pick<Frame, 'letters' | 'payments'>;
  readonly choose: (answer: ChoiceAnswer) => Promise<unknown>;
  /** Absent if the liar speaks at once. */
  readonly timing?: TaskTiming | undefined;
  /** True if the ring shows nothing else. A click on a replica then changes what it hears. */
  readonly isAlone?: boolean;
}

export interface ChoosingState {
  /** True in the sandbox. Other screens only replay a run, so they play what is selected. */
  readonly offersChoices: boolean;
  readonly choosing: Choosing;
  readonly taskChoice: TaskChoice | null;
}

export interface ChoosingActions {
  setOffersChoices(offersChoices: boolean): void;
  showChoice(index: number): void;
  closeChoice(): void;
}

interface ShownState extends ChoosingState {
  readonly frame: Frame | null;
  readonly landed: Frame | null;
  readonly mode: PlayerMode;
  readonly activeTool: object | null;
  readonly beside: object | null;
}

/** Only Deliver and Step pass a choice. The engine lets no other move do so. */
export function sendsChoice({ kind, back }: PlayheadMove): boolean {
  return (kind === 'round' || kind === 'step') && back !== true;
}

const NONE: readonly LiarChoice[] = [];

/** A comparison and a local view wait at a choice too, but they cannot show it. */
export function selectCanChoose({ offersChoices, beside, frame }: ShownState): boolean {
  return offersChoices && beside === null && frame?.viewer === undefined;
}

/** The choices at which the playhead rests, even if the page cannot show them. */
export function selectWaitingChoices({ frame, landed, mode }: ShownState): readonly LiarChoice[] {
  if (frame === null) return NONE;
  if (landed?.cursor !== frame.cursor || mode === 'moving' || mode === 'playing') return NONE;
  return frame.choices ?? NONE;
}

/** The choices that the user can answer now, whether they are open or closed. */
export function selectChoices(state: ShownState): readonly LiarChoice[] {
  return selectCanChoose(state) ? selectWaitingChoices(state) : NONE;
}

export function selectReplyChoices(state: ShownState): Frame['replyChoices'] {
  const isMoving = state.mode === 'moving' || state.mode === 'playing';
  return selectCanChoose(state) && !isMoving ? state.frame?.replyChoices : undefined;
}

/** A fault tool needs the ring for its targets, so the choice waits until the tool is put away. */
export function selectOpenChoice(state: ShownState): LiarChoice | null {
  const choices = selectChoices(state);
  if (choices.length === 0 || state.choosing.isClosed || state.activeTool !== null) return null;
  return choices[Math.min(state.choosing.index, choices.length - 1)] ?? null;
}

/** The possible option after the one that this replica hears. Null if it is no receiver. */
export function nextOption({ options, receivers }: LiarChoice, replica: ReplicaId): OptionId | null {
  const receiver = receivers.find((candidate) => candidate.replica === replica);
  if (receiver === undefined) return null;
  const possible = options.filter(({ id, cannot }) => (cannot ?? receiver.cannot?.[id]) === undefined);
  const index = possible.findIndex(({ id }) => id === receiver.hears);
  return possible[(index + 1) % possible.length]?.id ?? null;
}
