/**
 * The names that a scenario gives to accounts and replicas. Code keeps writing "R2" and "account 1", and the
 * page puts the names into all text that React renders. Only text that is measured, or drawn on a canvas,
 * needs {@link applyNames}.
 */
import type { DisplayNames, Numbering, ReplicaId } from '../kernel/ids.ts';

/** "S3", or "R2". */
export function replicaName(replica: ReplicaId, names: DisplayNames | undefined): string {
  return names?.replicas?.[replica] ?? `R${replica}`;
}

/** What fits on a seat: "3" for S3, and "P" for Paris. */
export function replicaInitial(replica: ReplicaId, names: DisplayNames | undefined): string {
  const name = replicaName(replica, names);
  return (name.match(/\d{1,3}$/) ?? name.match(/\p{L}/u))?.[0] ?? String(replica);
}

/** A client is called after the account that its request is about. Null if that account has no name. */
export function clientName(account: number | undefined, names: DisplayNames | undefined): string | null {
  return account === undefined ? null : (names?.accounts?.[account] ?? null);
}

/** Keeps the end, because names often differ only there: "Validator 12" becomes "Vali…12". */
export function shortenName(name: string, length: number): string {
  const letters = [...name];
  if (letters.length <= length) return name;
  const kept = Math.floor(length / 3);
  const start = letters.slice(0, length - kept - 1).join('');
  return `${start.trim()}…${letters.slice(-kept).join('').trim()}`;
}

export function slotNumber(slot: number, { slotOffset = 0 }: Numbering = {}): string {
  return String(slot + slotOffset);
}

export function viewNumber(view: number, { viewOffset = 0, viewDecimals = 0 }: Numbering = {}): string {
  return ((view + viewOffset) / 10 ** viewDecimals).toFixed(viewDecimals);
}

const SLOT = '[Ss]lot|[Ee]ntry|[Ii]ndex|[Hh]eight|[Cc]heckpoint';
const VIEW = '[Vv]iew|[Tt]erm|[Rr]ound|[Bb]allot';
const NUMBERS = String.raw`(?:\s\d+|s\s\d+(?:(?:,\s\d+)*\s(?:and|or|to)\s\d+|–\d+)?)`;
const NUMBERED = new RegExp(
  String.raw`\b(?:R(\d+)|[Aa]ccount\s(\d+)|(?:(${SLOT})|${VIEW})${NUMBERS})\b`,
  'g',
);

export function canTakeNames(text: string): boolean {
  return text.search(NUMBERED) >= 0;
}

/** The words of a text that is broken into lines. "account 1" stays whole, so that it can get its name. */
export function splitWords(text: string): string[] {
  return text.split(/(?<!ccount) | (?!\d)/);
}

/** "R2 pays account 1" becomes "S3 pays Alice". Apply it only once, because R0 may be called "R1". */
export function applyNames(text: string, names: DisplayNames | undefined): string {
  if (names === undefined) return text;
  return text.replace(NUMBERED, (found, replica?: string, account?: string, slotWord?: string) => {
    if (replica !== undefined) return names.replicas?.[replica] ?? found;
    if (account !== undefined) return names.accounts?.[account] ?? found;
    return found.replace(/\d+/g, (number) => (slotWord ? slotNumber : viewNumber)(Number(number), names));
  });
}
