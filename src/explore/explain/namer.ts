/** Names the values of a run as the picture does: by a letter, with a payment behind it. */

import { readMessage } from '../../assembly/custom/small-messages.ts';
import { isRequest, requestDigest } from '../../core/kernel/crypto/signed.ts';
import type { Digest } from '../../core/kernel/ids.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { formatText } from '../../core/text/fill.ts';
import { joinWithAnd } from '../../core/text/names.ts';
import { isSmallProtocol } from '../../protocols/kit/small/protocol.ts';
import { NO_OP } from '../../session/frames/letters.ts';
import { valueNameAt } from '../../session/history/block-names.ts';
import type { PageRun } from '../../session/run/page-run.ts';
import type { Explanation } from './text/explanation.ts';

export class Namer {
  private readonly run: PageRun;
  private readonly cursor: number;
  private hasLaterViews = false;
  /** All digests that messages and decisions name, by their first digits. */
  private readonly digests = new Map<string, Digest>();
  private readonly letters = new Map<Digest, string | null>();
  private readonly used = new Set<Digest>();
  /** Digests without a letter, such as those of empty blocks and of states, get numbers. */
  private readonly numbered = new Map<string, string>();

  constructor(run: PageRun, events: readonly TraceEvent[]) {
    this.run = run;
    this.cursor = events.length;
    for (const { message } of events.flatMap(({ sent }) => sent)) {
      const { digest, view } = run.assembly.manifest.summary(message);
      if (view) this.hasLaterViews = true;
      if (digest !== null) this.digests.set(digest.slice(0, 4), digest);
    }
  }

  /** Null for a value that has none. */
  letter(digest: Digest | null): string | null {
    if (digest === null) return null;
    return getOrInsert(this.letters, digest, () => {
      const [named] = this.keyOf(this.isBlock(digest) ? this.findWorn(digest) : [digest]);
      if (named !== undefined) this.used.add(named.digest);
      return named?.letter ?? null;
    });
  }

  value(digest: Digest | null, noun = 'value'): string {
    if (digest === null || digest === NO_OP) return this.hasInputs ? 'no value' : 'a no-op';
    const letter = this.letter(digest);
    if (this.isBlock(digest)) return valueNameAt(this.run, digest, this.cursor) ?? '';
    return letter ?? this.number(digest.slice(0, 4), noun);
  }

  /** "PROMISE slot 1, ballot 6, with B" */
  message(message: Message): string {
    const { text, digest } = this.run.assembly.manifest.summary(message);
    if (isRequest(message)) return this.brief(message);
    const words = this.inLetters(formatText(text, (hash, noun) => this.value(hash, noun)));
    const letters = this.findLetters(message, digest).filter(
      (letter) => !new RegExp(`\\b${letter}\\b`).test(words),
    );
    return letters.length === 0 ? this.withPrepositions(words) : `${words}, with ${joinWithAnd(letters)}`;
  }

  /** "PROMISE B": the type, and the values that it speaks for or carries. */
  brief(message: Message): string {
    if (isSmallProtocol(this.run.assembly.manifest)) return readMessage(message).label;
    const { type, digest } = this.run.assembly.manifest.summary(message);
    const named = joinWithAnd(this.findLetters(message, digest));
    // An input is a plain number, which only the whole text shows.
    if (named === '' && this.hasInputs && !isRequest(message)) return this.message(message);
    const other = digest === null || isRequest(message) ? '' : this.numbered.get(digest.slice(0, 4));
    if (named !== '' && digest !== null && !isRequest(message) && this.isBuiltIn)
      return `${type} for ${named}`;
    return [type, named || other].join(' ').trim();
  }

  /** Any sentence of a report may name a value by the first four digits of its digest. */
  inLetters(text: string, { withPayments = false } = {}): string {
    const short = /\b(?:(block|value|root|state) )?([0-9a-f]{4})\b(…?)/gi;
    const named = [...text.matchAll(short)].flatMap(([, , digits = '']) => this.digests.get(digits) ?? []);
    const key = withPayments ? this.keyOf([...new Set(named)]) : [];
    return text.replace(short, (found, noun: string | undefined, digits: string, dots: string) => {
      const digest = this.digests.get(digits);
      if (digest === undefined) return dots === '' ? found : this.number(digits, noun ?? 'hash');
      if (this.isBlock(digest)) return this.value(digest);
      const { words } = key.find((entry) => entry.digest === digest) ?? {};
      return `${this.value(digest, noun)}${words ? ` (${words})` : ''}`;
    });
  }

  /** The letters that were handed out so far. */
  get key(): Explanation['values'] {
    return this.keyOf([...this.used])
      .flatMap(({ letter, words }) => (words ? [{ letter, words }] : []))
      .sort((a, b) => (a.letter < b.letter ? -1 : 1));
  }

  private isBlock(digest: Digest): boolean {
    return this.run.recording.log.blocks.find(digest, this.cursor) !== undefined;
  }

  /** In the picture, a block wears the letter of its payment, and an empty one has none. */
  private findWorn(block: Digest): readonly Digest[] {
    const worn = this.run.recording.log.wornValue(block);
    return worn?.requests?.length ? [worn.digest] : [];
  }

  private get hasInputs(): boolean {
    return Boolean(this.run.assembly.manifest.spec?.values);
  }

  private get isBuiltIn(): boolean {
    return this.run.assembly.manifest.source === undefined;
  }

  /** "VOTE view 2, slot 1, B" becomes "VOTE for B in view 2, slot 1". A user's own texts stay as written. */
  private withPrepositions(words: string): string {
    const [, type, fields, letter] = /^([A-Z-]+) ((?:[a-z]+ \d+, )+)([A-Z])$/.exec(words) ?? [];
    if (fields === undefined || !this.isBuiltIn) return words;
    const places = fields.split(', ').filter((field) => field && (this.hasLaterViews || field !== 'view 0'));
    return `${type} for ${letter}${places.length > 0 ? ` in ${places.join(', ')}` : ''}`;
  }

  private findLetters(message: Message, digest: Digest | null): readonly string[] {
    const digests = digest === null ? findRequests(message) : [digest];
    return [...new Set(digests.flatMap((candidate) => this.letter(candidate) ?? []))];
  }

  private keyOf(digests: readonly Digest[]) {
    const { recording, assembly } = this.run;
    return recording.log.values.keyOf(digests, this.cursor, assembly.application.readOperation);
  }

  private number(digits: string, noun: string): string {
    const name = this.numbered.get(digits) ?? `${noun} #${this.numbered.size + 1}`;
    this.numbered.set(digits, name);
    return name;
  }
}

function findRequests(value: unknown): readonly Digest[] {
  if (isRequest(value)) return [requestDigest(value)];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(findRequests) : [];
}
