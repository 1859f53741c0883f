/** How the options of a choice are named. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { ChoiceOption, LiarChoice } from '../../../session/frames/liar-choice.ts';

export interface NamedOption extends ChoiceOption {
  /** The letter of its value, or the name of an input. Null if it has no value. */
  readonly letter: string | null;
  /** The words beside the letter. Null if the letter, or the icon of silence, says it all. */
  readonly words: string | null;
  /** For screen readers. */
  readonly name: string;
  /** True if the receiver gets no message. */
  readonly isSilent: boolean;
}

export function nameOptions({ kind, options }: LiarChoice, frame: Frame): readonly NamedOption[] {
  return options.map((option) => {
    const isSilent = option.id === (kind === 'block' ? 'b' : 'silence');
    const letter = (!isSilent && option.value !== null && frame.letters?.[option.value]) || null;
    const words = option.label ?? (isSilent || letter !== null ? null : 'Empty');
    const name = [words, letter].filter((part) => part !== null).join(' ') || 'Silence';
    return { ...option, letter, words, name, isSilent };
  });
}

/** An option is impossible for a group if it is impossible for one of its members. */
export function optionsFor(
  replicas: readonly ReplicaId[],
  { receivers }: LiarChoice,
  options: readonly NamedOption[],
): readonly NamedOption[] {
  const members = receivers.filter(({ replica }) => replicas.includes(replica));
  return options.map((option) => {
    const [cannot] = members.flatMap((member) => member.cannot?.[option.id] ?? []);
    return cannot === undefined ? option : { ...option, cannot };
  });
}
