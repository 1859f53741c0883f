/** Erases all that a visitor has left in this browser. The offline copy stays, because it holds no work. */
import { stopSavingEntries } from '../../../../app/routes/kept.ts';
import { createSessions } from '../../../../app/storage/database.ts';
import { tryWrite } from '../../../../app/store/state/web-storage.ts';

/** Other pages on the same host share the storage, and keep their keys. */
const PREFIX = 'quorumscope.';

/** False if the saved sessions remain. Reload the page afterwards, because its memory still holds work. */
export async function eraseAll(): Promise<boolean> {
  const cleared = await createSessions().clear();
  stopSavingEntries();
  tryWrite(() => removeOwnKeys(localStorage));
  tryWrite(() => removeOwnKeys(sessionStorage));
  // A browser that blocks storage has kept nothing.
  return 'value' in cleared || cleared.trouble === 'blocked';
}

function removeOwnKeys(storage: Storage): void {
  for (const key of Object.keys(storage)) if (key.startsWith(PREFIX)) storage.removeItem(key);
}
