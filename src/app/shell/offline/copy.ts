/** Keeps the offline copy whole. Its status is whatever the service worker last found in the cache. */
import { useOffline } from '../../store/state/offline.ts';
import { tryRead, tryWrite } from '../../store/state/web-storage.ts';
import { askWorker, type CopyReport, waitForWorker } from './ask-worker.ts';

/** Nothing tells a page that a cache was deleted, so it looks again this often. */
const CHECK_EVERY_MS = 60_000;
/** The pauses before a failed download is resumed. After the last one, the next visit resumes it. */
const RESUME_DELAYS_MS = [10_000, 60_000, 300_000];

/** A download that has `failed` is not repeated at every check. */
let download: 'postponed' | 'idle' | 'running' | 'failed' = 'postponed';
let wantsExtra = false;
const checks = { started: 0, answered: 0 };

/** Until this call, the network is left to the page's first picture. */
export async function startCopy(): Promise<void> {
  download = 'idle';
  const checkIfVisible = (): void => {
    if (document.hidden) return;
    void checkCopy();
    // The visitor may have logged in to the network meanwhile.
    if (useOffline.getState().hasMoved) void checkHost();
  };
  setInterval(checkIfVisible, CHECK_EVERY_MS);
  document.addEventListener('visibilitychange', checkIfVisible);
  addEventListener('online', () => resume([]));
  addEventListener('online', checkHost);
  navigator.serviceWorker.addEventListener('controllerchange', () => resume([]));
  void checkHost();
  await checkCopy();
}

async function checkHost(): Promise<void> {
  const report = await askWorker('check the host');
  if (report !== null) useOffline.setState({ hasMoved: report.hasMoved === true });
}

/** Resolves when the status is up to date. It then goes on to fetch whatever is missing. */
export async function checkCopy(resumeDelays: readonly number[] = RESUME_DELAYS_MS): Promise<void> {
  if (download === 'postponed') return;
  const number = ++checks.started;
  const report = await askWorker('check the copy');
  // A check of a replaced worker may end after a later check of the new one.
  if (download === 'running' || number < checks.answered) return;
  checks.answered = number;
  if (download === 'idle' && !isWhole(report)) void saveCopy(resumeDelays);
  else publish(report);
}

/** Adds a feature's extra files to the copy. `name` is the `extraFiles` of its `build.mjs`. */
export function keepExtraFiles(name: string): void {
  if (wantsExtra || useOffline.getState().copy === 'none') return;
  rememberExtra(name);
  resume(RESUME_DELAYS_MS);
}

function rememberExtra(name: string): void {
  wantsExtra = true;
  tryWrite(() => localStorage.setItem(keyOfExtra(name), 'yes'));
}

/** This mark outlasts the caches, so that a new copy gets the extra files back. */
function keyOfExtra(name: string): string {
  return `quorumscope.offline-${name}.1`;
}

function isExtraWanted({ extra, needsExtra }: CopyReport): boolean {
  return wantsExtra || needsExtra || Boolean(tryRead(() => localStorage.getItem(keyOfExtra(extra))));
}

function resume(resumeDelays: readonly number[]): void {
  if (download === 'failed') download = 'idle';
  void checkCopy(resumeDelays);
}

/** After a reload with Shift, no worker serves this tab until a repair makes it take over. */
function canUsePage(report: CopyReport | null): boolean {
  return report?.hasPage === true && navigator.serviceWorker.controller !== null;
}

function isWhole(report: CopyReport | null): boolean {
  if (report === null || !canUsePage(report)) return false;
  return report.hasExtra || !isExtraWanted(report);
}

function publish(report: CopyReport | null): void {
  if (report?.needsExtra && !wantsExtra) rememberExtra(report.extra);
  if (isWhole(report)) download = 'idle';
  useOffline.setState({
    copy: canUsePage(report) ? 'ready' : 'failed',
    lacks: report?.hasExtra === false ? report.extra : null,
  });
}

async function saveCopy([delay, ...laterDelays]: readonly number[]): Promise<void> {
  download = 'running';
  useOffline.setState({ copy: 'saving' });
  await installNewest();
  let report = await askWorker('check the copy');
  if (report !== null && !isWhole(report))
    report = await askWorker(isExtraWanted(report) ? 'keep the extra files' : 'repair the copy');
  download = 'failed';
  publish(report);
  if (!isWhole(report) && delay !== undefined) setTimeout(resume, delay, laterDelays);
}

/** The host may no longer have the files of the version in use, so a newer one comes before any repair. */
async function installNewest(): Promise<void> {
  const registration = await navigator.serviceWorker
    .register('./sw.js', { updateViaCache: 'none' })
    .catch(() => undefined);
  if (!registration?.installing) await registration?.update().catch(() => undefined);
  await waitForWorker(registration);
}
