/** Makes the download of the offline copy give way to work that the visitor waits for, or watches. */

/** The service worker waits for this lock (src/sw/download.ts). Pages of other versions use it too. */
const LOCK = 'quorumscope playing';
/** This bridges the parts of a long call, the frames of a run that plays, and quick clicks. */
const QUIET_MS = 1000;

/** Returns a function that holds the download back, until it has not been called for a while. */
export function createCopyPostponer(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let release: (() => void) | null = null;
  return () => {
    if (release === null) {
      const quiet = new Promise<void>((resolve) => {
        release = resolve;
      });
      // Plain HTTP has no locks, and no service worker either.
      navigator.locks?.request(LOCK, { mode: 'shared' }, () => quiet).catch(() => undefined);
    }
    clearTimeout(timer);
    timer = setTimeout(() => {
      release?.();
      release = null;
    }, QUIET_MS);
  };
}
