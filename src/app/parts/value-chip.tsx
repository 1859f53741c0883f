/** A value's letter on its colour, for text and cards, and the colours of the frame on display. */

import { Fragment, type ReactNode } from 'react';
import { splitAtValues } from '../../session/narration/text/values.ts';
import { valueColour } from '../format/value-colours.ts';
import { useUi } from '../store/hooks/use-store.ts';
import type { ValueColour } from '../theme/tokens.ts';
import { Named } from '../widgets/names.ts';
import './value-chip.css';

/** @param name a letter, or the name of an input: "B", "retreat" */
export function ValueChip({ name }: { readonly name: string }) {
  return (
    <span className="value-chip" data-colour={useValueColour(name)}>
      {name}
    </span>
  );
}

/**
 * Draws the marked values of a sentence as chips.
 * @param plain draws the text between them, with its display names
 */
export function withChips(
  sentence: string,
  plain = (text: string): ReactNode => <Named text={text} />,
): ReactNode {
  return splitAtValues(sentence).map((part, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence never change places.
    <Fragment key={at}>{at % 2 === 0 ? plain(part) : <ValueChip name={part} />}</Fragment>
  ));
}

/** For a drawing with many values: the colours of the frame on display. */
export function useValueColours(): (name: string | null | undefined) => ValueColour {
  const frame = useUi((state) => state.frame);
  return (name) => (frame === null ? 'neutral' : valueColour(frame, name));
}

/** The colour of a value in the frame on display. */
export function useValueColour(name: string | null | undefined): ValueColour {
  return useUi(({ frame }) => (frame === null ? 'neutral' : valueColour(frame, name)));
}
