/** What the page knows about its offline copy. */
import { create } from 'zustand';

/** There is `none` without service workers, in another site's page, and while developing. */
export type CopyStatus = 'none' | 'checking' | 'saving' | 'ready' | 'failed';

interface OfflineState {
  readonly copy: CopyStatus;
  /** The name of a feature whose extra files are not kept. A copy is `ready` without them. */
  readonly lacks: string | null;
  /** The address that this version cannot read, while a newer version may be on its way. */
  readonly waitingHash: string | null;
  /** A newer version that is `ready` comes with the next reload. */
  readonly update: 'none' | 'loading' | 'ready';
  /** The host answers with a redirect or with another site. A network's login page does that too. */
  readonly hasMoved: boolean;
}

export const useOffline = create<OfflineState>(() => ({
  copy: 'none',
  lacks: null,
  waitingHash: null,
  update: 'none',
  hasMoved: false,
}));
