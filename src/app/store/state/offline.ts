/** What the page knows about its offline copy. */
import { create } from 'zustand';

/** There is `none` without service workers, in a SCORM package, and while developing. */
export type CopyStatus = 'none' | 'saving' | 'ready' | 'failed';

interface OfflineState {
  readonly copy: CopyStatus;
  /** The address that this version cannot read, while a newer version may be on its way. */
  readonly waiting: { readonly hash: string; readonly isDownloading: boolean } | null;
}

export const useOffline = create<OfflineState>(() => ({ copy: 'none', waiting: null }));
