/**
 * Knows that a file did not load, and what to repeat when the visitor tries again. The page is not reloaded
 * for that, so nothing that it holds is lost.
 */
import { create } from 'zustand';

export const useLoadFailure = create(() => ({
  hasFailed: false,
  /** The last attempt found no server. */
  isOffline: false,
  /** Only a reload helps if the browser remembers a failed import, or the server has newer files. */
  offersReload: false,
  /** The number of parts that show the failure in their own place. */
  shownInPlace: 0,
}));

const retries = new Set<() => void>();

export function reportLoadFailure(): undefined {
  useLoadFailure.setState({ hasFailed: true });
}

export function watchLoadFailures(): void {
  // Vite sends this event for each failed `import()`. The engine passes on those of its worker.
  addEventListener('vite:preloadError', reportLoadFailure);
}

/** Call this after something has failed. If a missing file may be the reason, the next attempt repeats it. */
export function onRetry(retry: () => void): void {
  if (useLoadFailure.getState().hasFailed) retries.add(retry);
}

/** The same as a handler for `catch`. It passes on an error that has another reason. */
export function retryLater(retry: () => void): (error: unknown) => undefined {
  return (error) => {
    if (!useLoadFailure.getState().hasFailed) throw error;
    retries.add(retry);
  };
}

export async function retryLoading(): Promise<void> {
  if (!(await reachesServer())) return;
  const due = [...retries];
  retries.clear();
  useLoadFailure.setState({ hasFailed: false, offersReload: true });
  for (const retry of due) retry();
}

export async function reloadPage(): Promise<void> {
  if (await reachesServer()) location.reload();
}

export async function reachesServer(): Promise<boolean> {
  useLoadFailure.setState({ isOffline: false });
  // A frame without an origin may not read the answer.
  const request = { method: 'HEAD', cache: 'no-store', mode: 'no-cors' } as const;
  const answer = await fetch(location.href.replace(/#.*/, ''), request).catch(() => null);
  const isServed = answer !== null && (answer.ok || answer.type === 'opaque');
  useLoadFailure.setState({ isOffline: !isServed });
  return isServed;
}
