/** The moves of the playhead, as the page requests them. moves.ts defines where each one ends. */
import type { StopReason } from '../frames/stop.ts';

/** A move. With `back`, the same goal is searched backwards. */
export interface PlayheadMove {
  readonly kind: MoveKind;
  readonly back?: boolean;
  /** A cursor for `event`, microseconds for `time`, otherwise a replica. */
  readonly target?: number;
  /** The message type for `message`. */
  readonly type?: string;
  /** The most events to examine in this call. Long moves go in parts that the page can stop. */
  readonly atMost?: number;
  /** The cursor up to which earlier parts of the same move have already searched. */
  readonly looked?: number;
  /** A `round` also ends at a turning point of the scenario, so that no caption is skipped. */
  readonly toCaption?: boolean;
  /**
   * A `round` passes over rounds that hold only resends and waiting, as Deliver does in the sandbox. So does
   * a `wait` in a run that goes round in circles.
   */
  readonly skipsRoutine?: boolean;
  /** For `round`: it does not send a liar's open choice. Play sets this. */
  readonly waitsForChoice?: boolean;
  /**
   * A `round` as lesson files count them: it also waits for the messages of a paused replica, and it goes on
   * as long as any replica talks.
   */
  readonly asInFiles?: boolean;
}

export interface Arrival {
  readonly cursor: number;
  /** Why the move did not reach its goal; null when it did. */
  readonly stopped: StopReason | null;
  /** This part of the move is done without reaching the goal: continue from `cursor`. */
  readonly unfinished?: boolean;
  /** Up to this cursor, the move passed only resends and waiting. */
  readonly routineUntil?: number;
  /** The text of the turning point to which the move has skipped. */
  readonly storyLine?: string | undefined;
}

/**
 * `message`: a message of a type is received. `replica`: a replica acts. `verdict`: a verdict changes.
 * `answer`: a client accepts a result. `execution`: a replica executes a slot. `turn`: it executes something
 * that is unlike the commands around it (src/session/run/narrator.ts), or, without a target, the story has a
 * turning point. `wait`: some time has passed.
 */
export type MoveKind =
  | 'step'
  | 'round'
  | 'commit'
  | 'view-change'
  | 'message'
  | 'verdict'
  | 'replica'
  | 'quiet'
  | 'wait'
  | 'answer'
  | 'execution'
  | 'turn'
  | 'start'
  | 'end'
  | 'event'
  | 'time';
