/**
 * A link in a popover that opens a view of the sandbox's panel. The view takes the focus, which closes the
 * popover.
 */
import type { ReactNode } from 'react';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import type { SideView } from '../store/state/side.ts';
import { LinkButton } from '../widgets/button.tsx';

interface ViewLinkProps {
  readonly view: SideView;
  readonly children: ReactNode;
}

export function ViewLink({ view, children }: ViewLinkProps): ReactNode {
  const isOpen = useUi(({ side }) => side === view);
  const { showSide } = useActions();
  const open = (): void => {
    if (isOpen) document.getElementById('side-body')?.focus();
    else showSide(view);
  };
  return <LinkButton onClick={open}>{children}</LinkButton>;
}
