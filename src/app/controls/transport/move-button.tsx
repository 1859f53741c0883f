/** A button that moves the playhead. At the start of the run, one that leads back is off. */
import type { ReactNode } from 'react';
import type { Move } from '../../../session/playback/move.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';

interface MoveButtonProps {
  readonly move: Move;
  /** Further classes. */
  readonly look?: string;
  readonly title: string;
  readonly children: ReactNode;
}

export function MoveButton({ move, look = '', title, children }: MoveButtonProps) {
  const actions = useActions();
  const leadsBack = move.kind === 'start' || move.back === true;
  const isOff = useUi(({ cursor, info }) => info === null || (leadsBack && cursor <= (info.start ?? 0)));
  return (
    <button
      type="button"
      className={`button ${look}`}
      title={title}
      disabled={isOff}
      data-in-view={look.includes('primary') || undefined}
      onClick={() => void actions.move(move)}
    >
      {children}
    </button>
  );
}
