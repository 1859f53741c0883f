/** The calls to a course site (ADL, The SCORM Run-Time Environment, version 1.2, 2001, section 3.3). */
import { splitIntoPieces } from '../../../course/challenges/model/hand-in-link.ts';

interface Api {
  LMSInitialize(empty: ''): unknown;
  LMSGetValue(name: string): unknown;
  LMSSetValue(name: string, value: string): unknown;
  LMSCommit(empty: ''): unknown;
  LMSFinish(empty: ''): unknown;
}

/** What is read of a window. */
export interface Framed {
  readonly parent: Framed | null;
  readonly opener: Framed | null;
  readonly API?: Api;
}

export type ScormValues = Readonly<Record<string, string>>;

export interface ScormConnection {
  get(name: string): string;
  /** False if the site refused a value. True does not prove that the values have arrived. */
  send(values: ScormValues): boolean;
  isReachable(): Promise<boolean>;
  finish(milliseconds: number): void;
}

const MAX_WINDOWS = 50;
const TIMEOUT_MS = 10_000;

/** Null if no site is found, or if it refuses to begin. */
export function connect(start: Framed): ScormConnection | null {
  const api = apiAround(start);
  if (api === undefined || !agrees(() => api.LMSInitialize(''))) return null;
  const send: ScormConnection['send'] = (values) => {
    // A site need not keep answers, and may refuse them.
    const taken = Object.entries(values).map(
      ([name, value]) => agrees(() => api.LMSSetValue(name, value)) || name.startsWith('cmi.interactions.'),
    );
    return agrees(() => api.LMSCommit('')) && !taken.includes(false);
  };
  return {
    get: (name) => String(attempt(() => api.LMSGetValue(name)) ?? ''),
    send,
    isReachable,
    finish(milliseconds) {
      send({ 'cmi.core.session_time': timespan(milliseconds) });
      attempt(() => api.LMSFinish(''));
    },
  };
}

/** False in a preview, in a review, and whenever else the site opens a package without credit. */
export function givesCredit(site: ScormConnection): boolean {
  const credit = site.get('cmi.core.credit').trim().toLowerCase();
  const mode = site.get('cmi.core.lesson_mode').trim().toLowerCase();
  return credit !== 'no-credit' && mode !== 'browse' && mode !== 'review';
}

/**
 * Asks the site for the package's own page, because `navigator.onLine` is also true on a network that leads
 * nowhere. A site redirects a student who is no longer logged in.
 */
async function isReachable(): Promise<boolean> {
  try {
    const answer = await fetch(location.href, { cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS) });
    await answer.body?.cancel();
    return answer.ok && !answer.redirected;
  } catch {
    return false;
  }
}

/**
 * Moodle's report on a class has the answers to questions, and no `cmi.suspend_data`. So the hand-ins are
 * also written as answers, if the site keeps those.
 */
export function toInteractions(site: ScormConnection, suspendData: string): ScormValues {
  const links = suspendData.match(/hand-in=\S+/g);
  if (links === null || !/^\d+$/.test(site.get('cmi.interactions._count'))) return {};
  return Object.fromEntries(
    splitIntoPieces(links.join(' ')).flatMap((piece, at) => [
      [`cmi.interactions.${at}.id`, `moves-${at}`],
      [`cmi.interactions.${at}.type`, 'fill-in'],
      [`cmi.interactions.${at}.student_response`, piece],
    ]),
  );
}

/** The parents come first, and then each opener with its parents. */
function apiAround(start: Framed): Api | undefined {
  const openers = [start];
  const seen = new Set<Framed>();
  for (const first of openers)
    for (let at: Framed | null = first; at && !seen.has(at) && seen.size < MAX_WINDOWS; at = at.parent) {
      const here = at;
      seen.add(here);
      const api = attempt(() => (here.API?.LMSInitialize ? here.API : undefined));
      if (api !== undefined) return api;
      if (here.opener) openers.push(here.opener);
    }
  return undefined;
}

/** The standard answers with the text "true", and some sites with the value. */
function agrees(call: () => unknown): boolean {
  return String(attempt(call)) === 'true';
}

/** A window of another origin throws, and so may a site's own code. */
function attempt<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}

function timespan(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000);
  const parts = [Math.min(9999, Math.floor(seconds / 3600)), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}
