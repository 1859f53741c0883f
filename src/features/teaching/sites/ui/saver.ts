/**
 * Saves values on a course site over a network that may fail. Moodle reports a commit as successful even if
 * its request was lost, so a commit counts as saved only if the site can be reached right after it. Moodle
 * also sends only what changed since the last commit, so a lost value must change before it is sent again.
 */
import type { SaveState } from '../../../course/path/ui/course-site.ts';
import { ROOM } from '../model/work.ts';
import type { ScormConnection, ScormValues } from './api.ts';

export interface Saver {
  save(values: ScormValues): void;
  /** Tries again at once, if anything is not saved. */
  retry(): void;
  /** Sends the work a last time, because the page is closing and cannot wait for an answer. */
  flush(): void;
}

const FIRST_RETRY_MS = 2_000;
const LONGEST_RETRY_MS = 30_000;

/** @param mayBeLost the last visit ended with unsaved work, which the site's script may take for saved */
export function createSaver(
  site: ScormConnection,
  onState: (state: SaveState) => void,
  mayBeLost = false,
): Saver {
  let values: ScormValues = {};
  /** The names of the values that changed since the last confirmed commit. */
  const unconfirmed = new Set<string>();
  let mustResend = mayBeLost;
  let version = 0;
  let isChecking = false;
  let delay = FIRST_RETRY_MS;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const resend = (names: readonly string[]): boolean => {
    site.send(Object.fromEntries(names.map((name) => [name, nearbyValue(name, values[name] ?? '')])));
    return site.send(values);
  };
  const confirm = async (): Promise<SaveState> => {
    const checked = version;
    if (!(await site.isReachable())) return 'offline';
    if (!mustResend) return checked === version ? 'saved' : confirm();
    mustResend = false;
    return resend([...unconfirmed]) ? confirm() : 'refused';
  };
  const check = async (): Promise<void> => {
    if (isChecking || unconfirmed.size === 0) return;
    clearTimeout(timer);
    isChecking = true;
    const state = await confirm();
    isChecking = false;
    mustResend = state !== 'saved';
    if (mustResend) timer = setTimeout(check, delay);
    else unconfirmed.clear();
    delay = mustResend ? Math.min(2 * delay, LONGEST_RETRY_MS) : FIRST_RETRY_MS;
    onState(state);
  };
  return {
    save(next) {
      const changed = Object.keys(next).filter((name) => next[name] !== values[name]);
      if (changed.length === 0) return;
      if (unconfirmed.size === 0) onState('saving');
      for (const name of changed) unconfirmed.add(name);
      values = { ...values, ...next };
      version += 1;
      // A single request can be lost without notice, so a new final result is always sent twice.
      const isFinal = ['completed', 'passed'].includes(values['cmi.core.lesson_status'] ?? '');
      if (!site.send(values) || (isFinal && version > 1)) mustResend = true;
      void check();
    },
    retry: () => void check(),
    // The requests of a closing page may overtake each other, so a confirmed score is not changed again.
    flush: () =>
      void resend(Object.keys(values).filter((name) => unconfirmed.has(name) || isProgress(name, values))),
  };
}

function isProgress(name: string, values: ScormValues): boolean {
  return /\.(suspend_data|student_response)$/.test(name) && values[name] !== '';
}

const LOWER_STATUS: ScormValues = { passed: 'completed', completed: 'incomplete', incomplete: 'browsed' };

/** A different valid value, which does the least harm if the network fails before the right one follows. */
function nearbyValue(name: string, value: string): string {
  if (name.startsWith('cmi.core.score.')) return Math.abs(Number(value) - 0.001).toFixed(3);
  if (name.endsWith('.lesson_status')) return LOWER_STATUS[value] ?? value;
  if (name.endsWith('.exit')) return '';
  if (name.endsWith('.id')) return `${value}-again`;
  if (name.endsWith('.type')) return 'performance';
  return value.length < ROOM ? `${value} ` : value.slice(0, -1);
}
