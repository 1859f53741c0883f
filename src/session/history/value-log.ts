/**
 * Records the values of each slot in the order in which they were first sent. A value has one letter in the
 * whole run. The board, the ring and the diagram all show that letter. A no-op has no
 * letter, and an empty block has one only if its sender has made two blocks for one place.
 */

import type { ClientId, Digest, ReplicaId, Slot, View } from '../../core/kernel/ids.ts';
import type { Request } from '../../core/kernel/message.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import { digestOfValue } from '../../core/kernel/verdicts/values.ts';
import type { ContestedValue } from '../frames/frame.ts';
import { NO_OP } from '../frames/letters.ts';
import { initialOf } from '../frames/task.ts';
import { lastUpTo } from './last-up-to.ts';
import { type ReadOperation, type RequestBatch, valuesInWords } from './text/values.ts';
import { ValueNames } from './value-names.ts';

/** The most contested slots listed at one moment. The newest ones are kept. */
const SLOTS_LISTED = 64;
/** Further values of a slot share the last rank. */
const RANKS = 26;

interface Seen extends RequestBatch {
  /** The cursor just after the event that sent it. */
  readonly cursor: number;
  readonly view: View | null;
  /** The replica that sent it first. Null for an input or a client's request. */
  readonly sender: ReplicaId | null;
  readonly isEmpty: boolean;
}

type MessageFields = Pick<MessageSummary, 'view' | 'slot' | 'digest' | 'hollow' | 'forNone' | 'author'>;

/** Where every replica proposes, each view has a place for each of this many authors. */
const AUTHORS = 128;

function viewAuthorKey(view: number, author: ReplicaId | undefined): number {
  return author === undefined ? view : view * AUTHORS + author;
}

/** The slots in one page. Branches share pages and copy a page before they change it. */
const PAGE = 256;

interface Page {
  readonly owner: object;
  readonly slots: Map<Slot, Seen[]>;
  /** The cursors of the first and the last value in the page. */
  readonly first: number;
  last: number;
}

export class ValueLog {
  /** Identifies the pages that this log may change in place. */
  private owner: object = {};
  private pages = new Map<number, Page>();
  /** Slots with several values, in the order in which they got the second one. */
  private contested: Slot[] = [];
  /** True when messages name a view but no slot. Two values of one view then compete. */
  byView = false;
  private byAuthor = false;
  names: ValueNames;
  /** True if every rival gets a letter, also a no-op or an empty block. */
  namesEmptyRivals = false;
  private readonly inputs: readonly string[];

  /** @param inputs the names of the values, if the protocol has inputs. They are rivals from the start. */
  constructor(inputs: readonly string[] = [], givenNames?: readonly string[]) {
    this.names = new ValueNames(inputs.length > 0 ? [] : givenNames);
    this.inputs = inputs;
    for (const value of inputs.keys()) this.names.add({ digest: digestOfValue(value), requests: null }, 0);
    // The first by the alphabet is drawn plain, as A is in a log.
    for (const name of inputs.toSorted())
      this.see({ view: 0, slot: 1, digest: digestOfValue(inputs.indexOf(name)), hollow: false }, 0);
  }

  /** @param carried the requests in the message */
  see(
    { view, slot: named, digest, hollow, forNone, author }: MessageFields,
    cursor: number,
    carried: () => readonly Request[] = () => [],
    sender: ReplicaId | null = null,
  ): void {
    const slot = named ?? (view === null ? null : viewAuthorKey(view, author));
    if (slot === null || digest === null || forNone === true) return;
    // A digest without a view belongs to a state, unless its requests come with it.
    if (view === null && carried().length === 0) return;
    this.byView ||= named === null;
    this.byAuthor ||= author !== undefined;
    if (this.inputs.length === 0) this.names.reveal(digest, cursor, carried);
    const known = this.seenAt(slot);
    if (known?.some((value) => value.digest === digest)) return;
    const page = this.ownPage(slot, cursor);
    page.last = cursor;
    const requests = carried();
    const isEmpty = hollow || digest === NO_OP;
    const value = {
      digest,
      cursor,
      view,
      sender,
      isEmpty,
      requests: requests.length > 0 || isEmpty ? requests : null,
    };
    // Most slots have one value, and `push` would reserve room for sixteen more.
    const seen = (page.slots.get(slot) ?? []).concat(value);
    page.slots.set(slot, seen);
    if (seen.length === 2) this.contested.push(slot);
    for (const rival of seen) if (this.needsLetter(rival, seen)) this.names.add(rival, cursor);
  }

  /** @param seen all values of its slot */
  private needsLetter(value: Seen, seen: readonly Seen[]): boolean {
    if (!value.isEmpty || this.inputs.length > 0) return true;
    if (this.namesEmptyRivals) return seen.length > 1;
    const isTwin = (other: Seen): boolean =>
      other !== value && other.view === value.view && other.sender === value.sender;
    return value.digest !== NO_OP && seen.some(isTwin);
  }

  /** Names a value that has not been sent. The public value of its slot gets the earlier letter. */
  nameSecret(slot: Slot, value: RequestBatch, cursor: number): void {
    this.names.add(value, cursor, this.seenAt(slot) === undefined);
  }

  /** The cursor just after the event that first sent this value; null if none has. */
  sentAt(slot: Slot, digest: Digest, author?: ReplicaId): number | null {
    return this.seenAt(viewAuthorKey(slot, author))?.find((value) => value.digest === digest)?.cursor ?? null;
  }

  /** The rank in its slot; −1 for an unknown value, or for the only value of a view without slots. */
  indexOf({ view, slot, digest, author }: MessageFields): number {
    if (view === null || digest === null) return -1;
    const seen = this.seenAt(slot ?? viewAuthorKey(view, author)) ?? [];
    if (slot === null && seen.length < 2) return -1;
    return Math.min(
      seen.findIndex((value) => value.digest === digest),
      RANKS - 1,
    );
  }

  /** The letter of a value, or the name of an input. Null if it has none at `cursor`. */
  letterAt(digest: Digest, cursor: number): string | null {
    const named = this.names.find(digest, cursor);
    return named === undefined ? null : (this.inputs[named.number] ?? this.names.letterOf(named.number));
  }

  /**
   * The letter of the first recent value that holds this request.
   * @param since a cursor at which no value can have held it
   */
  letterOfRequest(client: ClientId, timestamp: number, cursor: number, since?: number): string | null {
    const isMeant = (request: Request): boolean =>
      request.client === client && request.timestamp === timestamp;
    const recent = this.names.recentAt(cursor, SLOTS_LISTED, since);
    const value = recent.find(({ requests }) => requests?.some(isMeant));
    return value === undefined ? null : this.letterAt(value.digest, cursor);
  }

  /**
   * The letter that may stand for this request beside a chain or a graph: that of a block which carries only
   * this request, or else that of a batch which begins with it, since a batch is called by its first request.
   */
  tagOfRequest(client: ClientId, timestamp: number, cursor: number, since?: number): string | null {
    const beginning = this.names
      .recentAt(cursor, SLOTS_LISTED, since)
      .filter(({ requests }) => requests?.[0]?.client === client && requests[0].timestamp === timestamp);
    const value = beginning.find(({ requests }) => requests?.length === 1) ?? beginning[0];
    return value === undefined ? null : this.letterAt(value.digest, cursor);
  }

  /** The values of contested slots that have a letter at `cursor`. */
  contestedAt(cursor: number, read: ReadOperation): readonly ContestedValue[] {
    const end = lastUpTo(this.contested, (slot) => this.seenAt(slot)?.[1]?.cursor ?? 0, cursor) + 1;
    return this.contested.slice(Math.max(0, end - SLOTS_LISTED), end).flatMap((slot) => {
      const values = (this.seenAt(slot) ?? []).filter((value) => value.cursor <= cursor);
      const batches = values.map((value) => this.withRequests(value, cursor));
      const words = valuesInWords(batches, read);
      return values.flatMap(({ digest, requests }, rank) => {
        const number = this.names.find(digest, cursor)?.number;
        if (number === undefined) return [];
        const input = this.inputs[number];
        const asks = input ?? words[rank];
        const repeats = this.byAuthor ? this.names.listRepeats(number, cursor) : [];
        return {
          slot: this.byAuthor ? Math.floor(slot / AUTHORS) : slot,
          digest,
          letter: input === undefined ? this.names.letterOf(number) : initialOf(input),
          rank,
          ...(asks != null && { asks }),
          ...(this.byView && { byView: true as const }),
          ...(this.byAuthor && { author: slot % AUTHORS }),
          ...(this.byAuthor && requests?.length === 0 && { isEmptyTwin: true as const }),
          ...(repeats.length > 0 && { repeats }),
        };
      });
    });
  }

  /**
   * Those of the values that have a letter at `cursor`, with words that tell them apart. An input has its
   * name.
   */
  keyOf(digests: readonly Digest[], cursor: number, read: ReadOperation) {
    const named = digests.flatMap((digest) => this.names.find(digest, cursor) ?? []);
    const words = valuesInWords(named, read);
    return named.map(({ digest, number }, at) => ({
      digest,
      letter: this.inputs[number] ?? this.names.letterOf(number),
      words: words[at],
    }));
  }

  /** The value in words; null when only its digest is known. */
  wordsFor(slot: Slot, digest: Digest, cursor: number, read: ReadOperation): string | null {
    const value = this.seenAt(slot)?.find((candidate) => candidate.digest === digest);
    return value === undefined ? null : (valuesInWords([this.withRequests(value, cursor)], read)[0] ?? null);
  }

  /** The first message about a value may lack its requests, and a later one bring them. */
  private withRequests({ digest, requests }: Seen, cursor: number): RequestBatch {
    return { digest, requests: requests ?? this.names.find(digest, cursor)?.requests ?? null };
  }

  /** The log at `cursor`. Pages without later values are shared. */
  upTo(cursor: number): ValueLog {
    const copy = new ValueLog(this.inputs);
    copy.byView = this.byView;
    copy.byAuthor = this.byAuthor;
    copy.namesEmptyRivals = this.namesEmptyRivals;
    copy.names = this.names.upTo(cursor);
    this.owner = {};
    for (const [number, page] of this.pages) {
      if (page.last <= cursor) copy.pages.set(number, page);
      else if (page.first <= cursor) copy.pages.set(number, copyPage(page, copy.owner, cursor));
    }
    copy.contested = this.contested.filter((slot) => (copy.seenAt(slot)?.length ?? 0) > 1);
    return copy;
  }

  private seenAt(slot: Slot): Seen[] | undefined {
    return this.pages.get(Math.floor(slot / PAGE))?.slots.get(slot);
  }

  private ownPage(slot: Slot, cursor: number): Page {
    const number = Math.floor(slot / PAGE);
    const known = this.pages.get(number);
    if (known?.owner === this.owner) return known;
    const fresh = { owner: this.owner, slots: new Map<Slot, Seen[]>(), first: cursor, last: cursor };
    const page = known === undefined ? fresh : copyPage(known, this.owner, known.last);
    this.pages.set(number, page);
    return page;
  }
}

function copyPage({ slots, first }: Page, owner: object, cursor: number): Page {
  const copy: Page = { owner, slots: new Map(), first, last: first };
  for (const [slot, seen] of slots) {
    const kept = seen.filter((value) => value.cursor <= cursor);
    if (kept.length > 0) copy.slots.set(slot, kept);
    for (const value of kept) copy.last = Math.max(copy.last, value.cursor);
  }
  return copy;
}
