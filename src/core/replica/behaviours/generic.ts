/**
 * The behaviours that work for every protocol, added to its manifest. They treat messages as plain data and
 * edit them only with the protocol's lie kit. A behaviour of the manifest replaces a shared one with the same
 * name.
 */

import { CHOSEN_RULE } from '../../kernel/choice.ts';
import { isRecord } from '../../kernel/crypto/signed.ts';
import { type Behaviour, PRETENCE_RULE } from '../../kernel/lie.ts';
import type { Manifest, RuleText } from '../../kernel/protocol.ts';
import { asideStyle, withAsides } from '../aside.ts';
import { garbage, garbageReplies } from './garbage.ts';
import { createDelayBehaviour, createPuppetBehaviour, createWithholdBehaviour } from './keep-back.ts';
import { perCopy, saysOnly } from './outgoing.ts';
import { replicasIn } from './parameters.ts';
import { createReplayBehaviour, createSpamBehaviour } from './repeat.ts';
import { completeLieKit } from './reply-lies.ts';
import { createTellBehaviour } from './tell.ts';
import { collude, twin } from './twin.ts';

export const silent: Behaviour = {
  title: 'says nothing to anybody',
  parameters: {},
  outbound: (turn) => saysOnly(turn),
};

const silentTo: Behaviour = {
  title: 'says nothing to some',
  parameters: { to: { kind: 'replicas', says: 'Who hears nothing.' } },
  outbound({ effects, memory, parameters, ctx }) {
    const to: ReadonlySet<unknown> = new Set(replicasIn(parameters.to, ctx));
    return { effects: perCopy(effects, ctx, (copy) => (to.has(copy.to) ? [] : [copy])), memory };
  },
};

/** Ignores the client's requests, also forwarded ones. Executes them when a quorum orders them. */
const dropClient: Behaviour = {
  title: 'ignores what one client asks for',
  parameters: { client: { kind: 'client', says: 'Clients whose requests it ignores.' } },
  hears(input, { parameters }) {
    if (input.kind !== 'message' || !isRecord(input.message)) return true;
    const { type, client } = input.message;
    return type !== 'REQUEST' || client !== parameters.client;
  },
  outbound: ({ effects, memory }) => ({ effects, memory }),
};

/** Rule texts for the events of a liar, added to those of the protocol. No paper is their source. */
const lieTexts: Readonly<Record<string, RuleText>> = {
  [PRETENCE_RULE]: {
    title: 'a lie',
    source: '',
    sentence: 'R{self} pretends to lead {claim}, although nobody has elected it.',
  },
  'lie/told': {
    title: 'a lie',
    source: '',
    sentence: 'R{self} lies: {to} hear another {type} than an honest replica would send.',
  },
  'lie/nothing': {
    title: 'a lie',
    source: '',
    sentence: 'R{self} lies: it does not send its {type} to {to}.',
  },
  [CHOSEN_RULE]: {
    title: 'a lie',
    source: '',
    sentence: 'R{self} sends its {type} as the user has chosen.',
  },
  'lie/unsent': {
    title: 'a lie that cannot be told',
    source: '',
    sentence: 'R{self} cannot make the chosen {type} for {to}, and sends none: {why}.',
  },
  'lie/untold': {
    title: 'a lie that cannot be told',
    source: '',
    sentence: 'R{self} cannot tell {to} its lie and sends the honest {type}: {why}.',
  },
};

/** The other liar that commands lead: its messages travel as usual, and a command can alter them. */
const bribed: Behaviour = {
  title: 'tells the truth until you alter a message',
  parameters: {},
  outbound: ({ effects, memory }) => ({ effects, memory }),
};

/** Adds the shared behaviours, their rule texts, the style of asides and a complete lie kit. */
export function withGenericBehaviours(manifest: Manifest): Manifest {
  const { behaviours, messages, rules } = manifest;
  return {
    ...manifest,
    lies: completeLieKit(manifest.lies),
    behaviours: { ...genericBehaviours(manifest), ...behaviours },
    rules: { ...lieTexts, ...rules },
    // A protocol with its own `collude` sends no asides.
    messages: behaviours.collude === undefined ? [...messages, asideStyle] : messages,
    summary: withAsides(manifest.summary),
  };
}

/** The shared behaviours, by name. */
export function genericBehaviours({
  lies: own,
  idleTypes,
  idleTimers,
  summary,
  viewWord = 'view',
}: Manifest): Readonly<Record<string, Behaviour>> {
  const lies = completeLieKit(own);
  const idle = { types: new Set(idleTypes), timers: new Set(idleTimers) };
  return {
    silent,
    'silent-to': silentTo,
    withhold: createWithholdBehaviour(summary, idle),
    'drop-client': dropClient,
    delay: createDelayBehaviour(summary),
    tell: createTellBehaviour(lies, summary),
    replay: createReplayBehaviour(summary, idle),
    spam: createSpamBehaviour(lies, summary, idle, viewWord),
    garbage,
    'garbage-replies': garbageReplies,
    twin,
    collude,
    puppet: createPuppetBehaviour(summary, idle),
    bribed,
  };
}
