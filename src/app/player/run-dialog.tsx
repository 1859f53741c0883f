/** Plays a run in a dialog. It has an engine of its own, so the screen behind it keeps its run. */

import { ArrowLeft } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import type { SessionSource } from '../../session/run/sources.ts';
import { WithNames } from '../parts/with-names.tsx';
import { PageContext, usePage } from '../store/hooks/use-store.ts';
import { Button } from '../widgets/button.tsx';
import { useNamed } from '../widgets/names.ts';
import { Player } from './player.tsx';
import './run-dialog.css';

interface RunDialogProps {
  readonly title: string;
  readonly source: SessionSource;
  /** The part that plays, in events. Absent: the whole run. */
  readonly at?: number;
  readonly to?: number;
  /** The label of the button that closes the dialog. */
  readonly back: string;
  readonly onClose: () => void;
  /** Further controls beside the title. They read the store of the dialog's run. */
  readonly children?: ReactNode;
}

export function RunDialog({ source, at, to, children, ...frame }: RunDialogProps): ReactNode {
  return (
    <DialogFrame {...frame} controls={children}>
      <Player source={source} at={at} to={to} autoplay />
    </DialogFrame>
  );
}

interface DialogFrameProps extends Pick<RunDialogProps, 'title' | 'back' | 'onClose'> {
  readonly controls?: ReactNode;
  readonly children: ReactNode;
}

/** The dialog without its player. Everything in it reads the store of the dialog's run. */
export function DialogFrame({ title, back, onClose, controls, children }: DialogFrameProps): ReactNode {
  const named = useNamed();
  const page = usePage();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      className="run-dialog surface"
      aria-label={named(title)}
      ref={dialog}
      onClose={onClose}
      // A popover around the dialog would try to move the focus to its own controls.
      onKeyDown={(press) => press.key === 'Tab' && press.stopPropagation()}
    >
      <PageContext.Provider value={page.dialog ?? page}>
        <header className="flex-row">
          <Button onClick={() => dialog.current?.close()}>
            <ArrowLeft size={16} /> {back}
          </Button>
          <h2>{named(title)}</h2>
          {controls}
        </header>
        <WithNames>{children}</WithNames>
      </PageContext.Provider>
    </dialog>
  );
}
