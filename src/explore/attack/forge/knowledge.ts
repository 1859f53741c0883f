/**
 * What the liars have seen, sorted by the protocol's definitions, and written as the command `say` takes it.
 */
import { isDigest, isRecord, isRequest, requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type {
  FieldShape,
  FieldShapes,
  Grammar,
  MessageContent,
  MessageShape,
} from '../../../core/kernel/grammar.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import { findRequests, requestName } from '../../../core/replica/say/seen.ts';
import type { Liars } from '../../../core/replica/say/sign.ts';
import { findNonPlainDataError } from '../../../core/scenario/plain.ts';

/** A digest as `say` writes it: the name of a request, hex digits, or null for zeros. */
export type WrittenDigest = string | null;

/** What a message is about. A member is undefined if the message does not say. */
export interface MessageSubject {
  readonly view: number | undefined;
  readonly slot: number | undefined;
  readonly value: WrittenDigest | undefined;
}

export interface SeenMessage extends MessageSubject {
  readonly shape: MessageShape;
  readonly content: MessageContent;
}

export class LiarKnowledge {
  readonly liars: Liars;
  /** The names of the requests. */
  readonly requests: readonly string[];
  private readonly summary: Manifest['summary'];
  private readonly names: ReadonlyMap<string, string>;
  private readonly byShape = new Map<MessageShape, readonly SeenMessage[]>();

  constructor(liars: Liars, summary: Manifest['summary']) {
    this.liars = liars;
    this.summary = summary;
    this.names = new Map(
      findRequests(liars.seen).map((request) => [requestDigest(request), requestName(request)]),
    );
    this.requests = [...new Set(this.names.values())];
  }

  /** The messages of one type, or of all types. */
  seenMessages(shape?: MessageShape): readonly SeenMessage[] {
    if (shape === undefined) return this.liars.grammar.types.flatMap((type) => this.seenMessages(type));
    let messages = this.byShape.get(shape);
    if (messages === undefined) {
      const all = this.liars.seen.filter((content) => matchesShape(shape, content));
      const distinct = new Map(all.map((content) => [content.signature ?? content, content]));
      messages = [...distinct.values()]
        .map((content) => ({
          shape,
          content: this.contentOf(shape, content),
          ...this.subjectOf(shape, content),
        }))
        .filter(({ content }) => findNonPlainDataError(content) === null);
      this.byShape.set(shape, messages);
    }
    return messages;
  }

  subjectOf(shape: MessageShape, message: Message): MessageSubject {
    const members = message as MessageContent; // every message is a record
    const { view, slot, digest } = this.summary(message);
    const names = placeFields(this.liars.grammar, shape.fields);
    const readNumber = (name = '') => (typeof members[name] === 'number' ? members[name] : undefined);
    const parts = Object.keys(shape.fields).map((name) => members[name]);
    const request = parts.find(isRequest);
    const value = digest ?? parts.find(isDigest) ?? (request && requestDigest(request));
    return {
      view: view ?? readNumber(names.view),
      slot: slot ?? readNumber(names.slot),
      value: value === undefined ? undefined : this.valueOf(value),
    };
  }

  private valueOf(digest: string): WrittenDigest {
    return /^0+$/.test(digest) ? null : (this.names.get(digest) ?? digest);
  }

  private contentOf({ type, fields, signed }: MessageShape, message: MessageContent): MessageContent {
    return { type, ...this.membersOf(fields, message), ...(signed && { replica: message.replica }) };
  }

  private membersOf(fields: FieldShapes, record: Readonly<Record<string, unknown>>) {
    const members = Object.entries(fields).map(([name, field]) => [
      name,
      this.writeField(field, record[name]),
    ]);
    return Object.fromEntries(members) as Readonly<Record<string, unknown>>;
  }

  private writeField(field: FieldShape, value: unknown): unknown {
    if (field.kind === 'digest' && isDigest(value)) return this.valueOf(value);
    if (field.kind === 'request' && isRequest(value)) return requestName(value);
    if (field.kind === 'list' && Array.isArray(value))
      return value.map((item) => this.writeField(field.of, item));
    if (field.kind === 'record' && isRecord(value)) return this.membersOf(field.fields, value);
    if (field.kind !== 'message' || !isRecord(value)) return value;
    const shape = field.of.find(({ type }) => type === value.type);
    return shape ? this.contentOf(shape, { ...value, type: shape.type }) : value;
  }
}

/** The fields for the view and the slot. Where they have other names, their ranges give them away. */
export function placeFields(
  { viewField, maxView }: Grammar,
  fields: FieldShapes,
): { readonly view: string | undefined; readonly slot: string | undefined } {
  function findNumberField(name: string, fits: (min: number, max: number) => boolean): string | undefined {
    if (fields[name]?.kind === 'number') return name;
    return Object.keys(fields).find((other) => {
      const shape = fields[other];
      return shape?.kind === 'number' && fits(shape.least, shape.most);
    });
  }
  return {
    view: findNumberField(viewField, (_, max) => max === maxView),
    slot: findNumberField('slot', (min, max) => min === 1 && max === Number.MAX_SAFE_INTEGER),
  };
}

function matchesShape({ type, fields, signed }: MessageShape, content: MessageContent): boolean {
  return (
    content.type === type &&
    (!signed || 'signature' in content) &&
    Object.keys(fields).every((name) => name in content)
  );
}
