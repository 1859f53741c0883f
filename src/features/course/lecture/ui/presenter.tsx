/**
 * Gives a lecture, whether its cues come from a lesson or from the slides of a deck. It listens to the
 * remote control, opens the speaker's window, tells it the cue, and obeys it.
 */
import { NotebookText } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { remoteKeys, useKeys } from '../../picture/ui/use-keys.ts';
import {
  hallWindowName,
  type NoteCue,
  type SendToWindow,
  type SpeakerMessage,
  useChannel,
} from './channel.ts';
import './presenter.css';

export interface Cues {
  /** Shows the next cue, or the one before. */
  readonly walk: (isBack: boolean, send: SendToWindow) => void;
  /** The address of the speaker's window at the current cue. Undefined if there is no such window. */
  readonly speakerHash: ((hall: string) => string) | undefined;
  /** The current cue, if that address cannot hold it. */
  readonly current?: NoteCue | undefined;
  /** Gets the speaker's other messages. */
  readonly onMessage?: (message: SpeakerMessage) => void;
}

export function Presenter({ cues }: { readonly cues: Cues }) {
  const [hall] = useState(hallWindowName);
  const [blockedHash, setBlockedHash] = useState<string | null>(null);
  const hash = cues.speakerHash?.(hall) ?? null;
  const at = { kind: 'at', hash, current: cues.current } as const;
  const obey = (message: SpeakerMessage): void => {
    setBlockedHash(null);
    if (message.kind === 'where') send(at);
    else if (message.kind === 'walk') cues.walk(message.isBack, send);
    else cues.onMessage?.(message);
  };
  const send = useChannel(hall, obey, { kind: 'at', hash: null });
  useEffect(() => send(at));
  useKeys(remoteKeys((isBack) => obey({ kind: 'walk', isBack })));
  if (hash === null) return null;
  const open = () => {
    const opened = window.open(hash, `speaker-${hall}`, 'popup,width=1100,height=680');
    setBlockedHash(opened === null ? hash : null);
  };
  return (
    <>
      <Button look="quiet course-present" title="Speaker’s window" onClick={open}>
        <NotebookText size={16} /> <span>Speaker’s window</span>
      </Button>
      {blockedHash === hash && (
        <p className="presenter-blocked surface" role="alert">
          The browser blocked the speaker’s window. Allow pop-ups, or{' '}
          <a href={hash} target="_blank" rel="noopener">
            open it as a tab
          </a>
          .
        </p>
      )}
    </>
  );
}
