/** How the options of a choice are named. */
import type { Frame } from '../../../session/frames/frame.ts';
import type { ChoiceOption, LiarChoice } from '../../../session/frames/liar-choice.ts';

export interface NamedOption extends ChoiceOption {
  /** The letter of its value, or the name of an input. Null if it has no value. */
  readonly letter: string | null;
  /** The words beside the letter. Null if the letter, or the icon of silence, says it all. */
  readonly words: string | null;
  /** For screen readers. */
  readonly name: string;
}

export function nameOptions({ options }: LiarChoice, frame: Frame): readonly NamedOption[] {
  return options.map((option) => {
    const letter = (option.value !== null && frame.letters?.[option.value]) || null;
    const words = option.label ?? defaultWords(option, letter);
    const name = [words, letter].filter((part) => part !== null).join(' ') || 'Silence';
    return { ...option, letter, words, name };
  });
}

function defaultWords({ id, value, cannot }: ChoiceOption, letter: string | null): string | null {
  if (id === 'edited') return 'Edited';
  if (id === 'silence' || letter !== null) return null;
  return value === null && cannot !== undefined ? 'Other' : 'Empty';
}
