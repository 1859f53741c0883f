/** The picture of a game, and the explanation of its try. Neither has an effect on the game or its grade. */
import type { Shot } from '../../lessons/model/played.ts';
import type { PlayerTurn } from './challenge-state.ts';

export interface Presentation {
  /** The picture after the last turn. */
  readonly shot: Shot;
  /** Describes the last turn if it was a move with several effects. Otherwise it is empty. */
  readonly move: string;
  /** Says who has the money after a win. Otherwise it is empty. */
  readonly balances: string;
  /** Null while the try may still succeed, and where the game's own text explains its end. */
  readonly answer: TryAnswer | null;
}

export interface TryAnswer {
  /** Its caption is the explanation, and it ends at the moment that the caption describes. */
  readonly shot: Shot;
  /** The line of the file's explanation. Null if the narrator speaks. */
  readonly line: number | null;
  /** Null if no single event has defeated the try. */
  readonly event: DefeatingEvent | null;
}

export interface DefeatingEvent {
  /** "the report from R3" */
  readonly name: string;
  /** The time since the scene. */
  readonly ms: number;
  /** They lead to the last moment before it at which the player could act. */
  readonly turns: readonly PlayerTurn[];
}
