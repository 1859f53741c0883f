/** The buttons that move the playhead, and those that undo and redo an act. */

import { Redo2, Undo2 } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ActionKind } from '../../../session/frames/action-kind.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectCursor, type UiState } from '../../store/state/state.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';

interface MoveButtonProps {
  readonly move: PlayheadMove;
  /** Further classes. */
  readonly look?: string;
  /** Its name, if a narrow window shortens its words. */
  readonly label?: string;
  readonly title: string;
  readonly disabled?: boolean;
  readonly children: ReactNode;
}

export function selectIsAtStart(state: UiState): boolean {
  return selectCursor(state) <= (state.info?.start ?? 0);
}

/** At the start of the run, a button that leads back is off.  */
export function MoveButton({ move, look = '', label, title, disabled = false, children }: MoveButtonProps) {
  const actions = useActions();
  const leadsBack = move.kind === 'start' || move.back === true;
  const isOff = useUi((state) => state.info === null || (leadsBack && selectIsAtStart(state)));
  return (
    <Button
      look={look}
      aria-label={label}
      title={title}
      disabled={disabled || isOff}
      onClick={() => void actions.move(move)}
    >
      {children}
    </Button>
  );
}

const WAYS = {
  undo: { word: 'Undo', keys: 'z', Icon: Undo2 },
  redo: { word: 'Redo', keys: 'Shift z', Icon: Redo2 },
} as const;

/** These actions have no short noun, so Undo calls them by the names of their buttons. */
const BUTTON_NAMES: Partial<Record<ActionKind, string>> = { resumption: 'Resume', honesty: 'Stop lying' };

/** Undo or redo of the visitor's acts. The button's name says which act. */
export function UndoButton({ of }: { readonly of: keyof typeof WAYS }) {
  const named = useNamed();
  const actions = useActions();
  const act = useUi((state) => state.info?.[`${of}es`] ?? null);
  const kind = useUi((state) => (of === 'undo' ? state.info?.undoKind : undefined));
  const { word, keys, Icon } = WAYS[of];
  const text = kind === undefined ? word : `${word} ${BUTTON_NAMES[kind] ?? `the ${kind}`}`;
  const name = act === null ? `Nothing to ${of}` : `${text}: ${named(act)}`;
  return (
    <Button
      look={of === 'undo' ? 'quiet transport-undo' : ''}
      aria-label={name}
      title={`${name} (${keys})`}
      aria-disabled={act === null}
      onClick={() => act !== null && void actions[of]()}
    >
      <Icon size={14} /> <span>{text}</span>
    </Button>
  );
}
