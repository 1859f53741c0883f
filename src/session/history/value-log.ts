/**
 * Records the values of each slot in the order in which they were first sent, which gives them their letters:
 * A, B, C. Letters are shown only from a slot's second value on, and then stay the same for the whole
 * session.
 */
import type { Application } from '../../core/kernel/application.ts';
import type { Digest, Hex, Slot } from '../../core/kernel/ids.ts';
import { changeIn, isChange } from '../../core/kernel/members.ts';
import type { Request } from '../../core/kernel/message.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import { memberChangeWords } from '../../core/text/member-changes.ts';
import type { ContestedValue } from '../frames/frame.ts';
import { valuesInWords } from './text/alarms.ts';
import { ValueNames } from './value-names.ts';

/** The most contested slots listed at one moment. The newest ones are kept. */
const SLOTS_LISTED = 64;
/** Further values of a slot share the last letter. */
const LETTERS = 26;

type ReadOperation = Application['readOperation'];

interface Seen {
  readonly digest: Digest;
  /** The cursor just after the event that sent it. */
  readonly cursor: number;
  /** The operations to execute; null when only the digest is known. */
  readonly operations: readonly Hex[] | null;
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
  private byView = false;
  private names = new ValueNames();

  /** @param carried the requests in the message */
  see(
    { view, slot: named, digest, hollow, forNone }: MessageSummary,
    cursor: number,
    carried: () => readonly Request[] = () => [],
  ): void {
    // A digest without a view belongs to a state, not to a proposal.
    if (view === null || digest === null || forNone === true) return;
    const slot = named ?? view;
    this.byView ||= named === null;
    const known = this.seen(slot);
    if (known?.some((value) => value.digest === digest)) return;
    const page = this.ownPage(slot, cursor);
    const seen = page.slots.get(slot) ?? [];
    page.slots.set(slot, seen);
    page.last = cursor;
    const operations = carried().map(({ operation }) => operation);
    seen.push({ digest, cursor, operations: operations.length > 0 || hollow ? operations : null });
    if (seen.length === 2) this.contested.push(slot);
    for (const value of seen) if (seen.length > 1 || !hollow) this.names.add(value, cursor);
  }

  letterOf(digest: Digest, cursor: number): string | null {
    return this.names.letterOf(digest, cursor);
  }

  keyOf(digests: readonly Digest[], cursor: number, read: ReadOperation) {
    return this.names.keyOf(digests, cursor, read);
  }

  /** The cursor just after the event that first sent this value; null if none has. */
  sentAt(slot: Slot, digest: Digest): number | null {
    return this.seen(slot)?.find((value) => value.digest === digest)?.cursor ?? null;
  }

  firstOperation(cursor: number): Hex | null {
    return this.names.firstOperation(cursor);
  }

  /** 0 for A, 1 for B, …; −1 for an unknown value, or for the only value of a view without slots. */
  indexOf({ view, slot, digest }: MessageSummary): number {
    if (view === null || digest === null) return -1;
    const seen = this.seen(slot ?? view) ?? [];
    if (slot === null && seen.length < 2) return -1;
    return Math.min(
      seen.findIndex((value) => value.digest === digest),
      LETTERS - 1,
    );
  }

  /** All values of contested slots at `cursor`. */
  contestedAt(cursor: number, read: ReadOperation): readonly ContestedValue[] {
    const slots = this.contested.filter((slot) => (this.seen(slot)?.[1]?.cursor ?? 0) <= cursor);
    return slots.slice(-SLOTS_LISTED).flatMap((slot) => {
      const values = (this.seen(slot) ?? []).filter((value) => value.cursor <= cursor);
      const asked = values.map(({ operations }) => operations?.map(read) ?? null);
      const words = valuesInWords(asked).map((text, i) => changeText(values[i]) ?? text);
      return values.map(({ digest }, index) => ({
        slot,
        digest,
        letter: letterOf(index),
        ...(words[index] != null && { asks: words[index] }),
        ...(asked[index]?.[0] != null && { first: asked[index][0] }),
        ...(this.byView && { byView: true as const }),
      }));
    });
  }

  /** The value in words; null when only its digest is known. */
  wordsFor(slot: Slot, digest: Digest, read: ReadOperation): string | null {
    const value = this.seen(slot)?.find((one) => one.digest === digest);
    return changeText(value) ?? valuesInWords([value?.operations?.map(read) ?? null])[0] ?? null;
  }

  /** The log at `cursor`. Pages without later values are shared. */
  upTo(cursor: number): ValueLog {
    const copy = new ValueLog();
    copy.byView = this.byView;
    copy.names = this.names.upTo(cursor);
    this.owner = {};
    for (const [number, page] of this.pages) {
      if (page.last <= cursor) copy.pages.set(number, page);
      else if (page.first <= cursor) copy.pages.set(number, copyOf(page, copy.owner, cursor));
    }
    copy.contested = this.contested.filter((slot) => (copy.seen(slot)?.length ?? 0) > 1);
    return copy;
  }

  private seen(slot: Slot): Seen[] | undefined {
    return this.pages.get(Math.floor(slot / PAGE))?.slots.get(slot);
  }

  private ownPage(slot: Slot, cursor: number): Page {
    const number = Math.floor(slot / PAGE);
    const known = this.pages.get(number);
    if (known?.owner === this.owner) return known;
    const fresh = { owner: this.owner, slots: new Map<Slot, Seen[]>(), first: cursor, last: cursor };
    const page = known === undefined ? fresh : copyOf(known, this.owner, known.last);
    this.pages.set(number, page);
    return page;
  }
}

/** A change of members is no operation of the ledger. */
function changeText(value: Seen | undefined): string | undefined {
  const change = value?.operations?.find(isChange);
  return change && memberChangeWords(changeIn(change));
}

function copyOf({ slots, first }: Page, owner: object, cursor: number): Page {
  const copy: Page = { owner, slots: new Map(), first, last: first };
  for (const [slot, seen] of slots) {
    const kept = seen.filter((value) => value.cursor <= cursor);
    if (kept.length > 0) copy.slots.set(slot, kept);
    for (const value of kept) copy.last = Math.max(copy.last, value.cursor);
  }
  return copy;
}

function letterOf(index: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + Math.min(LETTERS - 1, index));
}
