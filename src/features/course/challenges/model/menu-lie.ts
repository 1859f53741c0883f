/** Entries of a replica's menu that the player chooses on the ring, as a liar does in the sandbox. */
import type { Statement } from '../../../../core/kernel/choice.ts';
import type { Digest, ReplicaId } from '../../../../core/kernel/ids.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import type { ChoiceAnswer, LiarChoice, OptionId } from '../../../../session/frames/liar-choice.ts';
import type { PlayerTurn } from './challenge-state.ts';

export interface MenuLie {
  readonly choice: LiarChoice;
  /** The names of its values, which nobody may have sent yet. */
  readonly names: Required<Pick<Frame, 'letters' | 'payments'>>;
  readonly subject: Subject;
  readonly moves: readonly LieMove[];
}

/** The message that a choice is about. */
export interface Subject {
  readonly about: Statement;
  /** True if the lie goes on in later messages. The choice then shows the first of them. */
  readonly isStanding: boolean;
  /** A value that is already on its way to every receiver. The choice is about a further message. */
  readonly besides?: Digest;
}

/** The entry that makes one receiver hear one option. */
export interface LieMove {
  readonly turn: PlayerTurn;
  readonly receiver: ReplicaId;
  readonly option: OptionId;
}

/**
 * A selection replaces the earlier one for the same receiver. So an option costs no move if the player only
 * passes it, as the arrow keys do.
 * @param made the turns since the choices were opened
 */
export function applySelection(
  { moves }: MenuLie,
  made: readonly PlayerTurn[],
  hears: ChoiceAnswer['hears'],
): readonly PlayerTurn[] {
  const concerned = moves.filter(({ receiver }) => hears[receiver] !== undefined);
  const kept = made.filter((turn) => !concerned.some((move) => move.turn === turn));
  const selected = concerned.filter(({ receiver, option }) => hears[receiver] === option);
  return [...kept, ...selected.map(({ turn }) => turn)];
}
