/** The second stage: the same components, drawing the frame of the other branch once it has loaded. */
import { type ReactNode, useMemo } from 'react';
import { Picture } from '../../picture/picture.tsx';
import { PageContext, usePage } from '../../store/hooks/use-store.ts';
import { useBesideFrame, useOtherStore } from './other-store.ts';

export function BesideStage({ children }: { readonly children?: ReactNode }) {
  const page = usePage();
  const frame = useBesideFrame();
  const store = useOtherStore(frame);
  const other = useMemo(() => ({ ...page, store }), [page, store]);
  if (frame === null) return null;
  return (
    <PageContext.Provider value={other}>
      <Picture>{children}</Picture>
    </PageContext.Provider>
  );
}
