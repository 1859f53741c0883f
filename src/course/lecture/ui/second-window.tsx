/** The hall's end of a lecture: it opens the speaker's window, tells it the cue, and obeys its keys. */

import { NotebookText } from 'lucide-react';
import { useEffect, useState } from 'react';
import { clipPlayerOf } from '../../../app/player/clip-player.ts';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { hashOfPlace, type LessonPlace, replacePlace } from '../../frame/ui/lesson-place.ts';
import { walk } from '../../lessons/ui/walk.ts';
import { hallName, type Message, tellPlayer, useChannel } from './channel.ts';
import './second-window.css';

export function SecondWindow({ place }: { readonly place: LessonPlace }) {
  const page = usePage();
  const [hall] = useState(hallName);
  const [blockedAt, setBlockedAt] = useState<number | null>(null);
  const hash = hashOfPlace({ ...place, speaker: hall }, place.cue);
  const obey = (message: Message): void => {
    setBlockedAt(null);
    if (message.kind === 'where') send({ kind: 'at', hash });
    if (message.kind === 'walk') walk(page, message.isBack);
    if (message.kind === 'choose') replacePlace(place, message.cue);
    tellPlayer(clipPlayerOf(page), message);
  };
  const send = useChannel(hall, obey, { kind: 'at', hash: null });
  useEffect(() => send({ kind: 'at', hash }));
  const open = () => {
    const opened = window.open(hash, `speaker-${hall}`, 'popup,width=1100,height=680');
    setBlockedAt(opened === null ? place.step : null);
  };
  return (
    <>
      <button type="button" className="button quiet course-present" onClick={open}>
        <NotebookText size={16} aria-hidden="true" /> Speaker’s window
      </button>
      {blockedAt === place.step && (
        <p className="second-window-blocked" role="alert">
          The browser has blocked the window, so allow pop-ups or{' '}
          <a href={hash} target="_blank" rel="noopener">
            open it as a tab
          </a>
          .
        </p>
      )}
    </>
  );
}
