/**
 * The lines above a screen: a mistake in its address, a file that was not opened, an update that the screen
 * needs, and storage that does not keep what the screen saves.
 */
import { X } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { isKeptInBrowser } from '../../features/course/path/ui/stored.ts';
import { useMistakes } from '../routes/mistake.ts';
import type { Screen } from '../routes/screens.ts';
import { useHash } from '../routes/use-route.ts';
import { BLOCKED, fullText, useLocalTrouble } from '../storage/local.ts';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { useOffline } from '../store/state/offline.ts';
import { type LocalFailure, useSettingTrouble } from '../store/state/web-storage.ts';
import { Button } from '../widgets/button.tsx';
import { InNoticePlace } from '../widgets/notice-place.tsx';
import { lookForUpdate } from './offline/start.ts';

interface SavedNotice {
  readonly what: string;
  readonly advice: string;
}

const PROGRESS: SavedNotice = {
  what: 'your progress',
  advice: 'export your progress in Learn before you leave.',
};

const DRAFTS: SavedNotice = { what: 'drafts', advice: 'save your draft as a file before you leave.' };

const SETTINGS: SavedNotice = { what: 'your settings', advice: 'your choice lasts until you leave.' };

/** What each screen saves. The sandbox saves in the database, and has a notice of its own. */
const SAVED: Partial<Record<Screen, SavedNotice>> = {
  learn: { ...PROGRESS, advice: 'export your progress below before you leave.' },
  lesson: PROGRESS,
  challenges: PROGRESS,
  challenge: PROGRESS,
  course: PROGRESS,
  practice: PROGRESS,
  write: DRAFTS,
  workshop: DRAFTS,
};

const AWAITED = {
  none: 'Checking whether this link needs a newer version of Quorumscope …',
  loading: 'A newer version of Quorumscope is loading, and may be able to open your link.',
  ready: 'This version of Quorumscope cannot open your link, but a newer one is ready.',
};

const BEFORE_GRADING = {
  loading:
    'A newer version is loading. Wait for it before you grade, because your students may have used it.',
  ready:
    'Reload before you grade, because your students may have used the newer version. Then add your files.',
};

export function ScreenNotices({ screen }: { readonly screen: Screen }) {
  const hash = useHash();
  const mistake = useMistakes(({ unread, sentence }) => (unread === hash ? sentence : null));
  const saved = isKeptInBrowser() ? SAVED[screen] : undefined;
  const waitingHash = useOffline((state) => state.waitingHash);
  // A screen that has only ignored a part of its address stays in use.
  if (waitingHash === hash && mistake === null) return <AwaitedVersion />;
  return (
    <>
      {mistake !== null && <Line key={hash} about="Address" text={mistake} />}
      {screen === 'grade' && <GradingUpdate />}
      <UnopenedFile key={`file ${hash.split('?')[0]}`} />
      {saved === undefined ? <SettingWarning /> : <StorageWarning {...saved} />}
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

/** Grade looks for a newer version when it opens, because students may already be using one. */
function GradingUpdate(): ReactNode {
  const update = useOffline((state) => state.update);
  useEffect(() => void lookForUpdate(), []);
  if (update === 'none') return null;
  return (
    <aside className="screen-notice" aria-label="Update">
      <p role="status">{BEFORE_GRADING[update]}</p>
      {update === 'ready' && <Button onClick={() => location.reload()}>Reload the page</Button>}
    </aside>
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
