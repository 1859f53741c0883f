/**
 * Registers the service worker, so that the page opens without a network after the first visit. Browsers
 * without service workers only lose that.
 */
import { useMistakes } from '../../routes/mistake.ts';
import { useOffline } from '../../store/state/offline.ts';
import { waitForWorker } from './ask-worker.ts';
import { startCopy } from './copy.ts';

/** The page is idle when no file has arrived for this long. */
const IDLE_MS = 2000;
/** How long an unreadable address waits for a host that does not answer. */
const MAX_CHECK_MS = 5000;

/** @param loaded resolves when the page has the files of its first picture */
export function keepOffline(loaded: Promise<void>): void {
  // A sandboxed frame has no origin, and throws at the first touch.
  if (import.meta.env.DEV || origin === 'null' || !('serviceWorker' in navigator)) return;
  const { serviceWorker } = navigator;
  let wasKept = serviceWorker.controller !== null;
  useOffline.setState({ copy: wasKept ? 'checking' : 'saving' });
  serviceWorker.addEventListener('controllerchange', () => {
    if (wasKept) useOffline.setState({ update: 'ready' });
    wasKept = true;
  });
  useMistakes.subscribe(() => {
    if (wasKept && isUnread()) void waitForNewVersion(location.hash);
  });
  void loaded.then(startCopy);
}

export function waitUntilIdle(): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      observer.disconnect();
      resolve();
    };
    let timer = setTimeout(finish, IDLE_MS);
    const observer = new PerformanceObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(finish, IDLE_MS);
    });
    observer.observe({ type: 'resource' });
  });
}

function isUnread(): boolean {
  const { unread, unknown } = useMistakes.getState();
  return [unread, unknown].includes(location.hash);
}

/** A newer version may read an address that this one cannot, so its mistake is shown only after the check. */
async function waitForNewVersion(hash: string): Promise<void> {
  const stopWaiting = (): void => useOffline.setState({ waitingHash: null });
  useOffline.setState({ waitingHash: hash });
  const timer = setTimeout(() => useOffline.getState().update === 'none' && stopWaiting(), MAX_CHECK_MS);
  await lookForUpdate();
  clearTimeout(timer);
  if (useOffline.getState().update !== 'ready') stopWaiting();
}

/** Resolves when a newer version has taken over, or when none can be had. */
export async function lookForUpdate(): Promise<void> {
  const { copy, update } = useOffline.getState();
  // Without a worker, this page has come from the host itself.
  if (copy === 'none' || update === 'ready' || navigator.serviceWorker.controller === null) return;
  const registration = await navigator.serviceWorker.getRegistration().catch(() => undefined);
  const findNewer = (): ServiceWorker | null | undefined => registration?.installing ?? registration?.waiting;
  if (!findNewer()) await registration?.update().catch(() => undefined);
  if (!findNewer() || useOffline.getState().update === 'ready') return;
  useOffline.setState({ update: 'loading' });
  await waitForWorker(registration);
  if (useOffline.getState().update === 'loading') useOffline.setState({ update: 'none' });
}
