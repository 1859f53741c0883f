/**
 * Says that a newer version is ready, or that the site has moved. It takes spare room in the bar, so it
 * neither moves nor covers a part of the screen. A lecture has no bar, and so is not interrupted.
 */

import { CircleAlert } from 'lucide-react';
import { Fragment, type ReactNode, useState } from 'react';
import { extensions } from '../../extensions/extensions.ts';
import { useOffline } from '../../store/state/offline.ts';
import { Button } from '../../widgets/button.tsx';
import { AnchoredPopover } from '../../widgets/popover.tsx';
import { useMedia } from '../../widgets/use-media.ts';
import { askWorker } from './ask-worker.ts';
import '../../widgets/controls.css';
import './site-notice.css';

const UPDATE = { word: 'Update', title: 'A newer version of this page is ready' };
const MOVE = { word: 'Moved', title: 'This site may have moved' };

/** @param isShort shows one word, however wide the window is */
export function SiteNotice({ isShort = false }: { readonly isShort?: boolean }): ReactNode {
  const hasMoved = useOffline((state) => state.hasMoved);
  const hasRoom = useMedia('(min-width: 1100px)') && !isShort;
  const isCrowded = useMedia('(width >= 360px) and (width < 385px)') && !isShort;
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const { word, title } = hasMoved ? MOVE : UPDATE;
  const shortLabel = isCrowded ? <CircleAlert size={14} /> : word;
  if (hasRoom && !hasMoved)
    return (
      <div className="site-notice flex-line">
        <span role="status">{`${title}.`}</span>
        <Button onClick={() => location.reload()}>Reload</Button>
      </div>
    );
  return (
    <>
      <Button
        look="site-notice"
        aria-label={hasRoom ? title : `${word}: ${title}`}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        onClick={({ currentTarget }) => setAnchor(anchor === null ? currentTarget : null)}
      >
        {hasRoom ? title : shortLabel}
      </Button>
      {anchor !== null && (
        <AnchoredPopover
          anchor={anchor}
          className="pop site-notice-details"
          aria-label={title}
          sideOffset={6}
          onClose={() => setAnchor(null)}
          // The button closes the popover itself, and would otherwise open it again.
          onInteractOutside={(event) => event.target === anchor && event.preventDefault()}
          onEscapeKeyDown={() => anchor.focus()}
        >
          <strong>{`${title}.`}</strong>
          {hasMoved ? <MoveActions /> : <Button onClick={() => location.reload()}>Reload</Button>}
        </AnchoredPopover>
      )}
    </>
  );
}

function MoveActions(): ReactNode {
  const { MovedAdvice = Fragment } = extensions;
  const leave = async (): Promise<void> => {
    await askWorker('skip the copy once');
    location.reload();
  };
  return (
    <>
      <p>
        You are using the copy in your browser, because this address leads to another page. That can also be
        your network’s login page.
      </p>
      <MovedAdvice>
        <Button onClick={() => void leave()}>Go to the other page</Button>
      </MovedAdvice>
    </>
  );
}
