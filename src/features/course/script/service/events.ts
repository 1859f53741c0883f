/** The claims that something has happened. Each one tests a single event. */

import type { Endpoint, ReplicaId } from '../../../../core/kernel/ids.ts';
import type { Envelope, TraceEvent } from '../../../../core/kernel/trace.ts';
import { cites, decides, hasEffect, isAnswer, refuses } from '../../../../core/sim/event-predicates.ts';
import { receivedMessage } from '../../../../session/history/taken-in.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { isNamed } from './inputs.ts';
import type { Phrase, PhraseArguments } from './phrase.ts';

export interface EventPhrase extends Phrase {
  happens(slots: PhraseArguments, event: TraceEvent, run: PageRun): boolean;
}

export const events: readonly EventPhrase[] = [
  {
    form: '<replica> sends <type>[ for <value>][ to <to>]',
    example: 'R0 sends PRE-PREPARE to R1',
    means: 'also if it is lost; `to` is optional; also `sends PREPARE for A` and `sends ECHO for attack`',
    happens: (slots, event, run) =>
      isAt(event, slots.replica) && event.sent.some((envelope) => fits(envelope, slots, run)),
  },
  {
    form: '<replica> gets <type>[ for <value>][ from <from>]',
    example: 'R1 gets PREPARE from R2',
    means: 'and does not refuse it; `from` is optional; also `gets PREPARE for A` and `gets ECHO for attack`',
    happens: (slots, event, run) => arrives(event, slots, run) && !refuses(event),
  },
  {
    form: '<replica> refuses <type>[ from <from>]',
    example: 'R1 refuses PRE-PREPARE from R0',
    means: '`from` is optional',
    happens: (slots, event, run) => arrives(event, slots, run) && refuses(event),
  },
  {
    form: '<replica> decides[ slot <number>]',
    example: 'R1 decides slot 1',
    means: 'the slot is optional',
    happens: ({ replica, number }, event) => isAt(event, replica) && decides(event, number || undefined),
  },
  {
    form: '<replica> (?:decides|delivers)[ <value>]',
    example: 'R1 decides attack',
    means: 'also `delivers`; the value is an input or a letter, and is optional',
    happens: ({ replica, value }, event, run) =>
      isAt(event, replica) &&
      hasEffect(event, (effect) => effect.kind === 'commit' && isNamed(effect.digest, value, run)),
  },
  {
    form: '<replica> applies <rule>',
    example: 'R1 applies pbft/prepared',
    means: 'a rule of the protocol, by its id',
    happens: ({ replica, rule }, event) => isAt(event, replica) && cites(event, rule),
  },
  {
    form: '<replica> times out',
    example: 'R1 times out',
    means: 'a timer that is no routine runs out',
    happens: ({ replica }, event, { assembly }) =>
      event.kind === 'replica' &&
      event.replica === replica &&
      event.input.kind === 'timer' &&
      !assembly.manifest.idleTimers.includes(event.input.timer),
  },
  {
    form: '(?:<client>|a client) is answered',
    example: 'c0 is answered',
    means: 'it accepts a result; also `a client`',
    happens: ({ client }, event) =>
      event.kind === 'client' && event.client === (client || event.client) && isAnswer(event),
  },
  {
    form: '(?:<client>|a client) asks again',
    example: 'c0 asks again',
    means: 'it has waited too long, and sends its request to all',
    happens: ({ client }, event) =>
      event.kind === 'client' && event.client === (client || event.client) && event.action.kind === 'retried',
  },
];

/** A list that is left out stands for every endpoint. */
export function isAmong(end: Endpoint, ends: readonly Endpoint[]): boolean {
  return ends.length === 0 || ends.includes(end);
}

function fits({ message, from, to }: Envelope, slots: PhraseArguments, run: PageRun): boolean {
  const { variants, summary } = run.assembly.manifest;
  const sentAs = variants?.find(({ type }) => type === slots.type)?.variantOf ?? slots.type;
  if (message.type !== sentAs || !isAmong(from, slots.from) || !isAmong(to, slots.to)) return false;
  const { type, digest } = summary(message);
  return [sentAs, type].includes(slots.type) && isNamed(digest, slots.value, run);
}

function arrives(event: TraceEvent, slots: PhraseArguments, run: PageRun): boolean {
  const envelope = isAt(event, slots.replica) ? receivedMessage(event) : null;
  return envelope !== null && fits(envelope, slots, run);
}

function isAt(event: TraceEvent, replica: ReplicaId): boolean {
  return event.kind === 'replica' && event.replica === replica;
}
