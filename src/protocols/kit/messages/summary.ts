/** Writes a message in one line, from the text of its definition. */
import { formatBlanks } from '../../../core/kernel/blanks.ts';
import type { Message, Reply } from '../../../core/kernel/message.ts';
import type { MessageTemplate, Text } from '../../../core/kernel/message-template.ts';
import type { MessageSummary } from '../../../core/kernel/present.ts';
import type { MessageType, SignedBy } from './definition.ts';
import type { MessagePosition } from './reading.ts';

/** The words of a protocol for its values. */
export interface ValueWords {
  /** What messages speak for: "value", "block". */
  readonly value: string;
  /** The digest that consists of zeros: "null", "genesis". */
  readonly none: string;
  /** That digest is no value of its own: who votes for it supports none. */
  readonly noneIsNoValue?: true;
}

/** `inner` writes a message inside this one. */
export function summariseMessage(
  { type: sentAs, fields, looks }: MessageType,
  message: Message,
  { view, slot, value }: MessagePosition,
  words: ValueWords,
  inner: (message: Message) => Text,
): MessageSummary {
  const members = message as unknown as Readonly<Record<string, unknown>>;
  const because: Record<string, MessageTemplate['because'][string]> = {};
  const type = looks.variant?.is(message as never) ? looks.variant.type : sentAs;
  const text = type === sentAs ? looks.text : looks.text.replace(sentAs, type);
  const sentence = formatBlanks(text, ({ name, noun }) => {
    if (name === undefined) return undefined;
    // A field of that name stands for itself, unless the message speaks for a digest.
    const isDigest = name === 'value' && (value !== null || !(name in fields));
    const part = isDigest ? value : members[name];
    const field = fields[name];
    if (Array.isArray(part)) because[name] = part.length;
    else if (isZero(part)) because[name] = words.none;
    else if (typeof part === 'boolean' && noun !== undefined) because[name] = part ? noun : `not ${noun}`;
    else because[name] = field?.kind === 'message' ? innerText(part as Message, inner) : String(part);
    const kind = isDigest ? words.value : field?.kind === 'digest' ? field.of : null;
    return kind === null ? undefined : `{${name}:${kind}}`;
  });
  const pips = looks.pips === undefined ? 0 : (members[looks.pips] as readonly unknown[]).length;
  const isEmpty = looks.hollow === true || isZero(value) || looks.isEmpty?.(message as never) === true;
  const forNone = words.noneIsNoValue === true && isZero(value);
  const answer = forNone ? words.none : isEmpty && looks.emptyWord;
  const carried = looks.carries?.(message as never).filter((digest) => !isZero(digest));
  return {
    type,
    view,
    slot,
    digest: value,
    ...(carried?.[0] && { carried: [...new Set(carried)] }),
    ...(looks.fromEach && { author: Number(members['replica']) }),
    ...(forNone && { forNone }),
    hollow: isEmpty,
    ...(answer && { answer }),
    pips,
    text: { sentence, because },
  };
}

function innerText(message: Message, inner: (message: Message) => Text): Text {
  const { replica } = message as Message & Partial<SignedBy>;
  const said = inner(message);
  return replica === undefined ? said : { sentence: 'R{replica}’s {said}', because: { replica, said } };
}

function isZero(digest: unknown): boolean {
  return typeof digest === 'string' && /^0{64}$/.test(digest);
}

export function replySummary({ type, view, tentative, timestamp, client }: Reply): MessageSummary {
  const kind = tentative ? 'tentative REPLY' : 'REPLY';
  const text = `${kind} to ${client}, request ${timestamp}`;
  return { type, view, slot: null, digest: null, hollow: tentative, pips: 0, text };
}

/** Shows only the type that the message claims. */
export function malformedSummary(message: Message): MessageSummary {
  const type = (typeof message.type === 'string' && message.type.slice(0, 32).trim()) || 'message';
  return { type, view: null, slot: null, digest: null, hollow: false, pips: 0, text: `malformed ${type}` };
}
