/** The Menu's line about the offline copy. */
import { type ReactNode, useEffect, useState } from 'react';
import { type CopyStatus, useOffline } from '../../store/state/offline.ts';
import { checkCopy } from './copy.ts';

const CHECK_EVERY_MS = 2000;

const SENTENCES: Readonly<Record<CopyStatus, string>> = {
  none: 'This page needs a connection.',
  checking: 'Checking the offline copy …',
  saving: 'Saving a copy for offline use …',
  ready: 'This page is ready for offline use.',
  failed: 'The offline copy could not be saved yet.',
};

export function OfflineStatus(): ReactNode {
  const { copy, lacks } = useOffline();
  const [isChecked, setChecked] = useState(false);
  useEffect(() => {
    const check = (): void => void checkCopy().then(() => setChecked(true));
    const timer = setInterval(check, CHECK_EVERY_MS);
    check();
    return () => clearInterval(timer);
  }, []);
  // The cache may have been deleted since the last check.
  const status = copy === 'ready' && !isChecked ? 'checking' : copy;
  const isPartial = status === 'ready' && lacks !== null;
  return (
    <p className="hint" aria-live="polite" data-copy={status} data-lacks={lacks}>
      {isPartial ? `This page is ready for offline use, except for the ${lacks}.` : SENTENCES[status]}
    </p>
  );
}
