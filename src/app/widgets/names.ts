/**
 * The display names of the run that a component shows. Our own sentences say "R2", "account 1" and "slot 3",
 * and the component that shows one passes it through {@link useNamed}, exactly once. What a user typed never
 * goes through it.
 */
import { createContext, useContext } from 'react';
import { applyNames, type FrameNames } from '../../core/text/display-names.ts';

const NamesContext = createContext<FrameNames | undefined>(undefined);

export const NamesProvider = NamesContext.Provider;

export function useNames(): FrameNames | undefined {
  return useContext(NamesContext);
}

/** Returns a function that turns "R2 pays account 1" into "S3 pays Alice". An absent text stays absent. */
export function useNamed(): <Text extends string | null | undefined>(text: Text) => string | Text {
  const names = useNames();
  return (text) => text && applyNames(text, names);
}

/** Does the same for a function that returns elements, and so cannot call a hook. */
export function Named({ text }: { readonly text: string }): string {
  return applyNames(text, useNames());
}
