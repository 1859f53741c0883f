/** Erases a learner's work after a confirmation, reloads the page, and then says what came of it. */

import { type ReactNode, useEffect } from 'react';
import { writeAddress } from '../../../../app/routes/history.ts';
import { useActions } from '../../../../app/store/hooks/use-store.ts';
import type { Notice } from '../../../../app/store/state/state.ts';
import { tryWrite } from '../../../../app/store/state/web-storage.ts';
import { Button } from '../../../../app/widgets/button.tsx';

const QUESTION =
  'Erase your progress, solutions, code, drafts, keys, saved sessions and settings from this browser?\n\n' +
  'Other copies of Quorumscope on the same host share this work, so they lose it too.\n\n' +
  'This cannot be undone. Close any other tabs of Quorumscope first, because they may save your work again.';

const ERASED: Notice = { tone: 'info', text: 'Your work has been erased from this browser.' };
const PARTLY_ERASED: Notice = {
  tone: 'problem',
  text: 'Your saved sessions could not be erased, so clear this site’s data in the browser’s settings.',
};

export function EraseButton(): ReactNode {
  const { notify } = useActions();
  useEffect(() => {
    const isErased: unknown = history.state?.isErased;
    if (isErased === undefined) return;
    writeAddress(location.hash);
    notify('progress', isErased ? ERASED : PARTLY_ERASED);
  }, [notify]);
  return (
    <Button look="large" onClick={erase}>
      Erase
    </Button>
  );
}

async function erase(): Promise<void> {
  if (!confirm(QUESTION)) return;
  const { eraseAll } = await import('./erase.ts');
  // The history's state outlasts the reload, and leaves nothing in the storage.
  const isErased = await eraseAll();
  tryWrite(() => history.replaceState({ isErased }, ''));
  location.reload();
}
