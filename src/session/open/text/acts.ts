/**
 * Consequences of an act that the picture does not show at once: a queued request, messages still on a link
 * that was just cut, a new branch. They appear in one line beside the playhead until the next press.
 */

import { formatCount, plural } from '../../../core/text/names.ts';
import type { ActionKind } from '../../frames/action-kind.ts';
import type { Frame } from '../../frames/frame.ts';

export interface ActFrames {
  readonly before: Frame;
  readonly after: Frame;
}

interface Branch {
  readonly id: number;
  readonly current: boolean;
  /** The branch that it left; null for the first one. */
  readonly from: number | null;
}

/** What was done in one act: its first two parts in words, and the number of all. */
export interface ActSummary {
  readonly first: string;
  readonly second?: string;
  readonly parts: number;
  /** Absent if the action was no command, such as a restart. */
  readonly kind?: ActionKind | undefined;
}

/**
 * "R3 crashes; c0 is handed a request". Of more than two parts, the first and a count: "R3 crashes; 2 more".
 */
export function doneWords({ first, second, parts }: ActSummary): string {
  if (parts > 2) return `${first}; ${parts - 1} more`;
  return second === undefined ? first : `${first}; ${second}`;
}

/** What was done in a branch, from the act that began it; for the first run, what was done in it. */
export function branchWords(visits: readonly { readonly act: ActSummary }[], isFirst: boolean): string {
  const done = visits.map(({ act }) => doneWords(act)).join('; ');
  if (isFirst) return done === '' ? 'the first run' : `the first run, and in it: ${done}`;
  return done;
}

/** A run that began anew: with another file's rows, with other rules, or with other numbers. */
export function restartWords({ file, bugs, own, applicationBugs, insert }: Restart): string {
  if (insert !== undefined) return 'A command is added to the load';
  if (applicationBugs !== undefined) return 'The ledger of some replicas changes';
  if (bugs !== undefined)
    return bugs.length === 0 && !own ? 'All rules are in place' : 'The rules are changed';
  return file === undefined ? 'The run restarts' : `The rows of ${file.name.slice(0, 60)} become the load`;
}

interface Restart {
  readonly file?: { readonly name: string };
  readonly bugs?: readonly string[];
  readonly own?: unknown;
  readonly applicationBugs?: unknown;
  readonly insert?: unknown;
}

/** The act that begins a branch with another protocol. */
export function sameScenarioWords(protocol: string): string {
  return `${protocol} runs the same scenario`;
}

/** The act that replaces a run by its minimised version. */
export function adoptWords({ commands }: { readonly commands: number }): string {
  return `the run is minimised to ${formatCount(commands, 'command')}`;
}

/** Null when there is nothing to add to the picture. */
export function actWords(act: ActFrames, kept: string): string | null {
  const parts = [queuedWords(act), stillComing(act), kept].filter((part) => part !== '');
  return parts.length === 0 ? null : parts.join(' ');
}

/** "What was seen stays as branch 1; this is branch 2." after an act in the past; empty after any other. */
export function keptWords(branches: readonly Branch[], known: ReadonlySet<number>): string {
  const open = branches.find(({ current }) => current);
  const isNew = open !== undefined && open.from !== null && !known.has(open.id) && known.size > 0;
  return isNew ? `What was seen stays as branch ${open.from}; this is branch ${open.id}.` : '';
}

/** A client sends one request at a time. If it queued the new one, this says what it waits for. */
function queuedWords({ after }: ActFrames): string {
  const client = after.clients.find(({ id }) => id === after.line?.client);
  if (client === undefined) return '';
  const { request } = client;
  const ahead =
    request?.state === 'waiting' ? `request ${request.timestamp} is still out` : 'others are before it';
  return `${client.id} has taken it and sends it later: one request at a time, and ${ahead}.`;
}

/** Counts messages on links that this act cut. Messages that have already left still arrive. */
function stillComing({ before, after }: ActFrames): string {
  const cutBefore = new Set(before.cuts.map(([from, to]) => `${from}>${to}`));
  const cut = new Set(after.cuts.map(([from, to]) => `${from}>${to}`).filter((link) => !cutBefore.has(link)));
  if (cut.size === 0) return '';
  const coming = after.inFlight.filter(({ from, to }) => cut.has(`${from}>${to}`)).length;
  if (coming === 0) return '';
  const is = plural(coming, 'is', 'are');
  const links = plural(cut.size, 'the cut link');
  const arrives = plural(coming, 'arrives', 'arrive');
  const still = `${is} under way on ${links} and still ${arrives}`;
  return `${formatCount(coming, 'message')} ${still}; what is sent from now on is lost.`;
}
