/**
 * The lines above a screen: a mistake in its address, a file that was not opened, an update that the screen
 * needs, and storage that does not keep what the screen saves.
 */
import { X } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import type { SavedWork } from '../routes/features.ts';
import { useMistakes } from '../routes/mistake.ts';
import { SCREEN_FACTS, type Screen } from '../routes/screens.ts';
import { useHash } from '../routes/use-route.ts';
import { BLOCKED, fullText, useLocalTrouble } from '../storage/local.ts';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { useOffline } from '../store/state/offline.ts';
import { type LocalFailure, useSettingTrouble } from '../store/state/web-storage.ts';
import { Button } from '../widgets/button.tsx';
import { InNoticePlace } from '../widgets/notice-place.tsx';

type SavedNotice = Pick<SavedWork, 'what' | 'advice'>;

const SETTINGS: SavedNotice = { what: 'your settings', advice: 'your choice lasts until you leave.' };

const AWAITED = {
  none: 'Checking whether this link needs a newer version of Quorumscope …',
  loading: 'A newer version of Quorumscope is loading, and may be able to open your link.',
  ready: 'This version of Quorumscope cannot open your link, but a newer one is ready.',
};

export function ScreenNotices({ screen }: { readonly screen: Screen }) {
  const hash = useHash();
  const mistake = useMistakes(({ unread, sentence }) => (unread === hash ? sentence : null));
  const saved = SCREEN_FACTS.get(screen)?.saves;
  const waitingHash = useOffline((state) => state.waitingHash);
  // A screen that has only ignored a part of its address stays in use.
  if (waitingHash === hash && mistake === null) return <AwaitedVersion />;
  return (
    <>
      {mistake !== null && <Line key={hash} about="Address" text={mistake} />}
      <UnopenedFile key={`file ${hash.split('?')[0]}`} />
      {saved?.isInBrowser() ? <StorageWarning {...saved} /> : <SettingWarning />}
    </>
  );
}

function AwaitedVersion(): ReactNode {
  const update = useOffline((state) => state.update);
  return (
    <div className="awaits-version empty-state">
      <p className="muted" role="status">
        {AWAITED[update]}
      </p>
      {update === 'ready' && (
        <Button look="large primary" onClick={() => location.reload()}>
          Reload and open the link
        </Button>
      )}
    </div>
  );
}

function UnopenedFile() {
  const text = useUi(({ notices }) => notices.unopened?.text);
  const { notify } = useActions();
  useEffect(() => () => notify('unopened', null), [notify]);
  return text !== undefined && <Line about="File" text={text} />;
}

function StorageWarning(saved: SavedNotice) {
  return <Warning {...saved} trouble={useLocalTrouble()} />;
}

/** Appears only after a choice was not saved, because most visitors change no setting. */
function SettingWarning() {
  return <Warning {...SETTINGS} trouble={useSettingTrouble()} />;
}

function Warning({ what, advice, trouble }: SavedNotice & { readonly trouble: LocalFailure | null }) {
  return (
    trouble && (
      <Line about="Storage" text={`${trouble === 'full' ? fullText(what) : BLOCKED}, so ${advice}`} />
    )
  );
}

function Line({ about, text }: { readonly about: 'Address' | 'File' | 'Storage'; readonly text: string }) {
  const [isShown, setShown] = useState(true);
  return (
    isShown && (
      <InNoticePlace>
        <aside className="screen-notice" aria-label={about}>
          <p role={about === 'Storage' ? 'status' : 'alert'}>{text}</p>
          <Button look="quiet icon" aria-label="Dismiss this message" onClick={() => setShown(false)}>
            <X size={14} />
          </Button>
        </aside>
      </InNoticePlace>
    )
  );
}
