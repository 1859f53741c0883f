/**
 * The table of a protocol's messages. From it follow the check of their form, what is signed and verified,
 * the votes for verdicts and evidence, how messages look, and their line in the feed.
 */

import { expectAmong, invariant } from '../../../core/kernel/assert.ts';
import { innerMessages } from '../../../core/kernel/commands/relayed.ts';
import type { StepContext } from '../../../core/kernel/context.ts';
import { isReply } from '../../../core/kernel/crypto/signed.ts';
import type { Digest } from '../../../core/kernel/ids.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import type { Message, Request, Vote } from '../../../core/kernel/message.ts';
import type { MessageStyle, MessageSummary } from '../../../core/kernel/present.ts';
import type { SignedStatement } from '../../../core/kernel/verdicts/evidence.ts';
import { judgeRequest, type Refusal, refusal } from './checks.ts';
import { clientReply, clientRequest } from './clients.ts';
import type { Looks, MessageOf, MessageType, SignedBy } from './definition.ts';
import { createFormCheck, type FormLimits, largestSize } from './form.ts';
import { collectParts, type Parts, placeOf, toStatement } from './reading.ts';
import { isSigned, signedDigest } from './signing.ts';
import { malformedSummary, replySummary, summariseMessage, type ValueWords } from './summary.ts';

/** The words of a protocol in its messages. */
export interface MessageWords extends ValueWords {
  /** The protocol's title. */
  readonly title: string;
  /** The field that holds the view: "view", "epoch", "term". */
  readonly view: string;
}

/** The messages of a protocol, as `defineMessages` returns them. */
export interface MessageTable<M extends Message = Message> {
  readonly title: string;
  /** The field that holds the view. */
  readonly viewField: string;
  /** The types as they were given. */
  readonly types: readonly MessageType[];
  readonly styles: readonly MessageStyle[];
  readonly variants: readonly MessageStyle[];
  /** True if replicas sign any of the messages. */
  readonly signs: boolean;
  /** Only for the type checker: the messages as a type. */
  readonly holds?: M;
  /** Total: accepts any value. */
  isWellFormed(value: unknown, size?: FormLimits): value is M;
  definitionOf(message: Message): MessageType | null;
  summary(message: Message): MessageSummary;
  /** Both are empty for a malformed message. */
  statements(message: Message): readonly SignedStatement[];
  votes(message: Message): readonly Vote[];
  seal(statement: SignedStatement): { readonly digest: Digest; readonly signature: unknown };
  /** True if the replica that a well-formed message names signed it. Says nothing about what it carries. */
  isSigned(message: Message & SignedBy, ctx: StepContext): boolean;
  /** Verifies every signature in a well-formed message, its requests included. */
  judgeSignatures(message: Message, ctx: StepContext): Refusal | null;
}

const shapes = ['square', 'triangle', 'disc', 'hexagon', 'diamond', 'bar', 'tag', 'tag-left'];
const hues = ['proposal', 'vote1', 'vote2', 'vote3', 'change', 'neutral'];

/**
 * Makes the table of a protocol's messages. It adds a client's REQUEST and the REPLY, unless they are given.
 * @param words the protocol's title, or its title with its own words for a view and a value
 * @param types in the order of the protocol's phases
 * @param parts signed messages that only travel inside others
 */
export function defineMessages<T extends MessageType>(
  words: string | MessageWords,
  types: readonly T[],
  parts: readonly MessageType[] = [],
): MessageTable<MessageOf<Exclude<T, { readonly type: 'REQUEST' | 'REPLY' }>> | Request> {
  for (const { type, looks } of types) {
    expectAmong(shapes, looks.shape, `a shape for ${type}`);
    expectAmong(hues, looks.hue, `a hue for ${type}`);
    invariant(looks.says && looks.text, `expected "says" and "text" for ${type}, found one missing`);
    const templates = Object.values({ ...looks.card?.lines, ...looks.card?.rows });
    const other = templates.find((template) => typeof template !== 'string');
    invariant(other === undefined, `expected texts in the card of ${type}, found a ${typeof other}`);
  }
  const lacks = (name: string) => !types.some(({ type }) => type === name);
  const all = [
    ...(lacks('REQUEST') ? [clientRequest({ says: 'A client sends a signed request.' })] : []),
    ...types,
    ...(lacks('REPLY') ? [clientReply({ says: 'A replica reports its result.' })] : []),
  ];
  const usual = { view: 'view', value: 'value', none: 'null' };
  return {
    ...createTable(typeof words === 'string' ? { title: words, ...usual } : words, all, parts),
    types,
  };
}

function createTable(
  words: MessageWords,
  types: readonly MessageType[],
  parts: readonly MessageType[],
): Omit<MessageTable<never>, 'types'> {
  const received = types.filter(({ type }) => type !== 'REPLY');
  const byType = new Map(
    received.map((type) => [type.type, { definition: type, hasForm: createFormCheck(type) }]),
  );
  const hidden = parts.map((part) => ({ definition: part, hasForm: createFormCheck(part) }));

  function definitionOf(message: Message, size = largestSize): MessageType | null {
    const known = byType.get(message.type);
    return known?.hasForm(message, size) ? known.definition : null;
  }
  const readParts = (message: Message): Parts => {
    const definition =
      definitionOf(message) ?? hidden.find(({ hasForm }) => hasForm(message, largestSize))?.definition;
    return definition ? collectParts(definition, message) : { messages: [], requests: [] };
  };
  /** What a message binds its signers to. */
  const read = remembered((message: Message) => {
    const statements: SignedStatement[] = [];
    const votes: Vote[] = [];
    for (const [definition, part] of readParts(message).messages) {
      if (!definition.signed) continue;
      const statement = toStatement(definition, part, placeOf(definition, part, words.view));
      statements.push(statement);
      if (isVote(statement)) votes.push(statement);
    }
    // They stay as long as the message does. A copy has no spare room, which would be most of their size.
    return { statements: statements.slice(), votes: votes.slice() };
  });
  const summary = (message: Message): MessageSummary => {
    if (isReply(message)) return replySummary(message);
    const definition = definitionOf(message);
    if (definition === null) return malformedSummary(message);
    const place = placeOf(definition, message, words.view);
    const own = summariseMessage(definition, message, place, words, (inner) => summary(inner).text);
    const { relays } = definition.looks;
    if (relays === undefined) return own;
    const relayed = innerMessages(message).flatMap((inner) => {
      const known = relays.includes(inner.type) && byType.get(inner.type);
      return known ? { type: inner.type, view: placeOf(known.definition, inner, words.view).view } : [];
    });
    return { ...own, relayed };
  };

  return {
    title: words.title,
    viewField: words.view,
    styles: types.map(({ type, looks }) => messageStyle(type, looks)),
    variants: types.flatMap(({ type, looks }) =>
      looks.variant
        ? { ...messageStyle(looks.variant.type, looks), says: looks.variant.says, variantOf: type }
        : [],
    ),
    signs: types.some(({ signed }) => signed),
    isWellFormed: (value, size): value is never =>
      typeof value === 'object' && value !== null && definitionOf(value as Message, size) !== null,
    definitionOf,
    summary,
    statements: (message) => read(message).statements,
    votes: (message) => read(message).votes,
    seal({ message }) {
      const known = byType.get(message.type)?.definition;
      invariant(known !== undefined, `expected a message of ${words.title}, found ${message.type}`);
      const statement = message as Message & SignedBy;
      return { digest: signedDigest(known, statement), signature: statement.signature };
    },
    isSigned(message, ctx) {
      const known = byType.get(message.type);
      return known?.definition.signed === true && isSigned(known.definition, message, ctx);
    },
    judgeSignatures(message, ctx) {
      const known = byType.get(message.type)?.definition;
      invariant(known !== undefined, `expected a message of ${words.title}, found ${message.type}`);
      const { messages, requests } = collectParts(known, message);
      for (const [definition, part] of messages) {
        if (definition.signed && !isSigned(definition, part as SignedBy, ctx))
          return refusal('bad-signature', { type: definition.type, signer: (part as SignedBy).replica });
      }
      for (const request of requests) {
        const bad = judgeRequest(request, ctx);
        if (bad !== null) return bad;
      }
      return null;
    },
  };
}

function isVote(statement: SignedStatement): statement is SignedStatement & Vote {
  return statement.digest !== null;
}

/** The part of the description that the page draws. */
function messageStyle(type: string, looks: Looks<never>): MessageStyle {
  const { shape, hue, says, double, hollow, small, forReads, why, whyHarmless, asks } = looks;
  const optional = Object.entries({ double, hollow, small, forReads, why, whyHarmless, asks });
  return {
    type,
    shape,
    hue,
    says,
    ...Object.fromEntries(optional.filter(([, value]) => value !== undefined)),
  };
}
