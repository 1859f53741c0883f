/** Asks the service worker about its cache. */

/** The worker writes this in src/sw/copy.ts. */
export interface CopyReport {
  readonly hasPage: boolean;
  readonly extra: string;
  readonly hasExtra: boolean;
  readonly needsExtra: boolean;
  /** Only the answer to "check the host" can have this. */
  readonly hasMoved?: boolean;
}

/** How long each answer may take. Browsers stop a worker after five minutes. */
const MAX_WAIT_MS = {
  'check the copy': 10_000,
  'check the host': 10_000,
  'skip the copy once': 10_000,
  'repair the copy': 300_000,
  'keep the extra files': 300_000,
};

/** Null if there is no worker or no answer. The workers of 0.6.0 and earlier give none. */
export async function askWorker(request: keyof typeof MAX_WAIT_MS): Promise<CopyReport | null> {
  const registration = await navigator.serviceWorker.getRegistration().catch(() => undefined);
  const worker = registration?.active;
  // A site in a folder above ours may have a worker of its own.
  if (worker?.scriptURL !== new URL('./sw.js', location.href).href) return null;
  const { port1, port2 } = new MessageChannel();
  const answer = new Promise<CopyReport | null>((resolve) => {
    const timer = setTimeout(resolve, MAX_WAIT_MS[request], null);
    port1.onmessage = ({ data }) => {
      clearTimeout(timer);
      resolve(data);
    };
  });
  worker.postMessage(request, [port2]);
  return answer.finally(() => port1.close());
}

/** True when the worker that is being installed has taken over, and false if it fails or there is none. */
export function waitForWorker(registration: ServiceWorkerRegistration | undefined): Promise<boolean> {
  const worker = registration?.installing ?? registration?.waiting;
  return new Promise((resolve) => {
    if (!worker) resolve(false);
    worker?.addEventListener('statechange', () => {
      if (worker.state === 'activated') resolve(true);
      if (worker.state === 'redundant') resolve(false);
    });
  });
}
