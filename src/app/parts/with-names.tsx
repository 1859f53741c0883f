/** Gives the display names of the open run to the components inside it. */
import { type ReactElement, type ReactNode, useMemo } from 'react';
import { useUi } from '../store/hooks/use-store.ts';
import { NamesProvider } from '../widgets/names.ts';

export function WithNames({ children }: { readonly children: ReactNode }): ReactElement {
  // Each frame brings a new copy, which must not render all text again.
  const json = useUi(({ frame }) => frame?.names && JSON.stringify(frame.names));
  const names = useMemo(() => json && JSON.parse(json), [json]);
  return <NamesProvider value={names}>{children}</NamesProvider>;
}
