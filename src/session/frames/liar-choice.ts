/**
 * What a liar that the user controls is about to say, and what each receiver could hear. The run has already
 * taken the selected options, but none of these messages has travelled yet.
 */
import type { Statement } from '../../core/kernel/choice.ts';
import type { ClientId, Digest, Hex, ReplicaId } from '../../core/kernel/ids.ts';
import type { LieEdits } from '../../core/kernel/lie.ts';

/**
 * `a` and `b` are the versions for the two sides of the lie, and `vote:` names a further value. `edited`
 * exists once the user has edited the message.
 */
export type OptionId = 'a' | 'b' | `vote:${string}` | 'edited' | 'silence';

export const SILENCE: ChoiceOption = { id: 'silence', value: null };

export function isSide({ id }: ChoiceOption): boolean {
  return id === 'a' || id === 'b';
}

export interface LiarChoice {
  readonly liar: ReplicaId;
  readonly about: Statement;
  /** A `report` is sent in a view change. A `block` is published or kept secret. */
  readonly kind: 'proposal' | 'vote' | 'report' | 'block';
  /** What the liar knows that bears on the choice, such as the score of a race. */
  readonly situation?: string;
  /** In the order in which they are shown. */
  readonly options: readonly ChoiceOption[];
  /** The honest replicas that can hear it, each with its selected option. */
  readonly receivers: readonly ChoiceReceiver[];
  /** The edits of the option `edited`. */
  readonly edits?: LieEdits;
}

export interface ChoiceReceiver {
  readonly replica: ReplicaId;
  readonly hears: OptionId;
  /** The options that only this receiver cannot have, each with the sentence that says why. */
  readonly cannot?: Readonly<Partial<Record<OptionId, string>>>;
}

export interface ChoiceOption {
  readonly id: OptionId;
  /** The value that the message speaks for or carries; null for none. `Frame.letters` has its letter. */
  readonly value: Digest | null;
  /** Its name, if the value alone does not tell the options apart: "Hide", "Publish". */
  readonly label?: string;
  /** The sentence that says why the liar cannot do this. Absent: it can. */
  readonly cannot?: string;
}

/** A liar's reply that has not reached its client yet. The run does not stop for it. */
export interface ReplyChoice {
  readonly liar: ReplicaId;
  readonly client: ClientId;
  /** The id of the message in flight. */
  readonly message: string;
  /** The result that the liar has computed, and then a false one. */
  readonly options: readonly { readonly result: Hex; readonly says: string; readonly isSelected: boolean }[];
}

/** The user's selection in one choice. It replaces the earlier selection in the same choice. */
export interface ChoiceAnswer extends Pick<LiarChoice, 'liar' | 'about' | 'edits'> {
  /** A receiver that is left out keeps its option. */
  readonly hears: Readonly<Record<ReplicaId, OptionId>>;
  /** The option whose message `edits` changes. Absent: the one that the liar's lie makes by itself. */
  readonly editOf?: OptionId;
  /** The leader proposes nothing now. It waits for a later request, and puts that first. */
  readonly waits?: true;
  /** The liar goes on like this, and the run does not stop for it again. */
  readonly stands?: true;
  /** The other liars that the user plays keep to this proposal too, and to its silences. */
  readonly bindsFellows?: true;
}
