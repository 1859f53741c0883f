/**
 * Numbers the values of a run in the order of their appearance. The number gives a value its letter. The
 * lowest numbers are reserved for the values that the scenario names.
 */

import type { Digest } from '../../core/kernel/ids.ts';
import { type Request, sameRequest } from '../../core/kernel/message.ts';
import { letterOfNumber } from '../../core/text/letters.ts';
import { SharedList } from './shared-list.ts';
import type { RequestBatch } from './text/values.ts';

export interface Named extends RequestBatch {
  readonly number: number;
  /** The cursor from which on it has its letter. */
  readonly cursor: number;
  /** The number of the first recent value with the same requests, which may be its own. */
  readonly original: number;
  /** The digest of that value. */
  readonly originalDigest: Digest;
}

/** The requests of a value that was first known only by its digest. */
interface Revealed extends Pick<Named, 'original' | 'originalDigest'> {
  readonly requests: readonly Request[];
  /** The cursor just after the first event that sent them. */
  readonly cursor: number;
}

/** A value is compared with this many earlier ones. */
const COMPARED = 16;
/** So many values count as recent. It is more than the clients of a run can wait for at once. */
const RECENT = 256;

export class ValueNames {
  private named = new SharedList<Named>();
  /** All branches of a run share it. It lists each position that a value has in one of them. */
  private positions = new Map<Digest, readonly number[]>();
  /** By client: the name of its first value. */
  private readonly given: readonly string[];
  /** The values that have one of these names. */
  private reserved: readonly Named[] = [];
  private revealed = new Map<Digest, Revealed>();
  /** While the run stands beside another one: the number that each of its own numbers is shown as. */
  shownNumbers: ReadonlyMap<number, number> | null = null;

  constructor(given: readonly string[] = []) {
    this.given = given;
  }

  /** @param yields true if the value leaves its number to the next value, and takes the one after it */
  add({ digest, requests }: RequestBatch, cursor: number, yields = false): void {
    if (this.find(digest) !== undefined) return;
    const position = this.named.length;
    const reserved = this.reservedNumber(requests);
    const next = position + this.given.length - this.reserved.length;
    const number = reserved ?? next + this.swapOffset(next, yields);
    const { original = number, originalDigest = digest } = this.findRepeated(requests) ?? {};
    const entry = { digest, requests, number, cursor, original, originalDigest };
    this.named.push(entry);
    if (reserved !== null) this.reserved = [...this.reserved, entry];
    const known = this.positions.get(digest) ?? [];
    if (!known.includes(position)) this.positions.set(digest, [...known, position]);
  }

  /** A value that yields swaps numbers with the next one. Where the scenario names values, none does. */
  private swapOffset(next: number, yields: boolean): number {
    if (this.given.length > 0) return 0;
    if (this.named.last?.number === next) return -1;
    return yields ? 1 : 0;
  }

  /** Records the requests of a named value, if only its digest has been known so far. */
  reveal(digest: Digest, cursor: number, carried: () => readonly Request[]): void {
    const entry = this.findOwn(digest);
    if (entry?.requests !== null) return;
    const requests = carried();
    const repeated = this.findRepeated(requests);
    const { original, originalDigest } = repeated && repeated.number < entry.number ? repeated : entry;
    if (requests.length > 0) this.revealed.set(digest, { requests, cursor, original, originalDigest });
  }

  letterOf(number: number): string {
    return letterOfNumber(number, this.given);
  }

  /** Two values never get the same name, even if the scenario repeats one. */
  private reservedNumber(requests: RequestBatch['requests']): number | null {
    const name = this.given.find((_, client) => requests?.[0]?.client === `c${client}`);
    const number = this.given.indexOf(name ?? '');
    return number < 0 || this.reserved.some((entry) => entry.number === number) ? null : number;
  }

  find(digest: Digest, cursor = Number.POSITIVE_INFINITY): Named | undefined {
    const named = this.findOwn(digest, cursor);
    const number = named && this.shownNumbers?.get(named.number);
    return named && number !== undefined ? { ...named, number } : named;
  }

  /** The value with the number that this run has given it, whichever run stands beside it. */
  findOwn(digest: Digest, cursor = Number.POSITIVE_INFINITY): Named | undefined {
    for (const position of this.positions.get(digest) ?? []) {
      const entry = this.named.at(position);
      if (entry?.digest !== digest || entry.cursor > cursor) continue;
      const later = entry.requests === null ? this.revealed.get(digest) : undefined;
      return later && later.cursor <= cursor ? { ...entry, ...later, cursor: entry.cursor } : entry;
    }
    return undefined;
  }

  /** The first values of the run, which have the letters that a caption can name. */
  first(count: number): readonly Named[] {
    return this.named.slice(0, count);
  }

  /** The latest values that have a letter at this cursor, without those that had one at `since`. */
  recentAt(cursor: number, limit = RECENT, since = -1): readonly Named[] {
    const count = this.countAt(cursor);
    const recent = this.named.slice(Math.max(this.countAt(since), count - limit), count);
    return recent.map((value) => (value.requests === null && this.findOwn(value.digest, cursor)) || value);
  }

  /** The letters of the later values that have the same requests as the value with this number. */
  listRepeats(number: number, cursor: number): readonly string[] {
    return this.named
      .slice(number + 1, number + 1 + COMPARED)
      .filter((later) => later.original === number && later.cursor <= cursor)
      .map((later) => this.letterOf(later.number));
  }

  private findRepeated(requests: RequestBatch['requests']): Named | undefined {
    if (!requests?.length) return undefined;
    const isSame = (other: Request, index: number): boolean => sameRequest(other, requests[index]);
    return this.named
      .slice(this.named.length - COMPARED)
      .findLast((earlier) => earlier.requests?.length === requests.length && earlier.requests.every(isSame));
  }

  /** The number of values that have a letter at this cursor. */
  countAt(cursor: number): number {
    return this.named.countUpTo((entry) => entry.cursor, cursor);
  }

  upTo(cursor: number): ValueNames {
    const copy = new ValueNames(this.given);
    copy.reserved = this.reserved.filter((entry) => entry.cursor <= cursor);
    copy.named = this.named.upTo(this.countAt(cursor));
    copy.positions = this.positions;
    copy.revealed = new Map([...this.revealed].filter(([, later]) => later.cursor <= cursor));
    return copy;
  }
}
