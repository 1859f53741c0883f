/**
 * Opens the files that are picked or dropped. The features are asked first, each in its `ui/links/files.ts`.
 * All other files go to the sandbox: a scenario or session (JSON) is opened, and rows (CSV or JSON) become
 * the load of the open scenario.
 */
import { SANDBOX, screenForHash } from '../../routes/screens.ts';
import type { PageServices, Pages } from '../../store/hooks/use-store.ts';
import type { Notice, UiStore } from '../../store/state/state.ts';

export interface FileLinks {
  /** Returns false if the file is none of this feature's. */
  readonly open: (page: PageServices, file: File, tell: (notice: Notice) => void) => Promise<boolean>;
}

const openers = Object.values(
  import.meta.glob<FileLinks>('../../../features/*/ui/links/files.ts', { import: 'links' }),
);

export async function openFiles({ sandbox, player }: Pages, all: readonly File[]): Promise<void> {
  const tell = (notice: Notice | null): void => {
    if (screenForHash(location.hash) === 'sandbox') sandbox.store.getState().actions.notify('files', notice);
    else player.store.getState().actions.notify('unopened', notice);
  };
  tell(null);
  const [only] = all.length === 1 ? all : [];
  for (const load of openers) {
    if (only && (await (await load()).open(player, only, tell))) return;
  }
  const { takeFiles } = await import('../../controls/files/take-files.ts');
  await takeFiles({ ...sandbox, tell, showSandbox: () => toSandbox(sandbox.store) }, all);
}

/** Shows the sandbox. Resolves once it has a session, which would otherwise replace what is opened next. */
export function toSandbox(store: UiStore): Promise<void> {
  if (screenForHash(location.hash) !== 'sandbox') location.hash = SANDBOX;
  return new Promise((resolve) => {
    const check = () => {
      if (store.getState().info === null) return;
      stop();
      resolve();
    };
    const stop = store.subscribe(check);
    check();
  });
}
