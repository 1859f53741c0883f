/** The options of a liar that may send only some messages, such as those that a lesson's file allows. */
import type { Digest } from '../../../../core/kernel/ids.ts';
import { sortByLetter } from '../../../../session/choices/values.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import { type ChoiceOption, type OptionId, SILENCE } from '../../../../session/frames/liar-choice.ts';
import { limits } from '../../../../session/limits.ts';
import type { Heard } from './hearing.ts';

/** A message brings its own id if addresses store that id. */
export type Allowed = (Heard & { readonly id?: OptionId }) | 'silence';

interface RestrictedOptions {
  readonly options: readonly ChoiceOption[];
  /** The names of their values, which nobody may have sent yet. */
  readonly names: Required<Pick<Frame, 'letters' | 'payments'>>;
}

const SIDES = ['a', 'b'] as const;

/** Each value is one option. Null if they are too many, or if their names do not tell them apart. */
export function restrictOptions(allowed: readonly Allowed[]): RestrictedOptions | null {
  const messages = allowed.filter((one) => one !== 'silence');
  const distinct = messages.filter((one) => one === messages.find(({ value }) => value === one.value));
  const names = new Set(distinct.flatMap(({ letter, label }) => letter ?? label ?? []));
  if (distinct.length > limits.votesOnRing || names.size < distinct.length) return null;
  const options: ChoiceOption[] = [];
  const letters: Record<Digest, string> = {};
  const payments: Record<Digest, string> = {};
  for (const { id, value, label, letter, payment } of sortByLetter(distinct, (one) => one.letter)) {
    options.push({ id: id ?? SIDES[options.length] ?? `vote:${value}`, value, ...(label && { label }) });
    if (value && letter) letters[value] = letter;
    if (value && payment) payments[value] = payment;
  }
  if (allowed.includes('silence')) options.push(SILENCE);
  return { options, names: { letters, payments } };
}

/** The option that sends this message. Undefined if none does. */
export function findOption(options: readonly ChoiceOption[], heard: Allowed): OptionId | undefined {
  if (heard === 'silence') return heard;
  return options.find(({ id, value }) => id !== 'silence' && value === heard.value)?.id;
}
