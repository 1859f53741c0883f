/** Follows one replica through the trace, and judges the rules that it cites and what it waits for. */
import { type Because, type Effect, findRefusal } from '../../../src/core/kernel/effect.ts';
import type { Waiting } from '../../../src/core/kernel/shown/waiting.ts';
import type { ReplicaEvent } from '../../../src/core/kernel/trace.ts';
import type { Claims, Moment, Oracle, Told, Values } from './oracle.ts';
import type { Judged } from './verdicts.ts';
import type { Witness } from './witness.ts';

export type Reason = Extract<Effect, { readonly because: Because }>;

/** The statements in such a message are not their signers'. */
const forgeries: ReadonlySet<string> = new Set(['malformed', 'bad-signature']);

/** Takes in an event, and calls `judge` for each rule and refusal, with what is known at that effect. */
export function follow(
  witness: Witness,
  oracle: Oracle,
  event: ReplicaEvent,
  judge: (reason: Reason, moment: Moment) => void,
): void {
  const { input, effects } = event;
  if (input.kind === 'recover') {
    witness.restart();
    oracle.restart?.();
  }
  const { message = null, from = null } = input.kind === 'message' ? input.envelope : {};
  const refusal = findRefusal(effects)?.why ?? null;
  const fresh =
    message === null || forgeries.has(refusal ?? '')
      ? []
      : witness.hear(
          message,
          (statement) => refusal === null && (oracle.holds?.(statement, message) ?? true),
        );
  const moment = { event, message: message as Moment['message'], from, isRepeated: fresh.length === 0 };
  oracle.hear?.(moment, refusal, fresh);
  for (const effect of effects) {
    // A message that was kept for later and is refused now does not count, unless it only repeats one that
    // does.
    if (effect.kind === 'refuse' && effect.kept !== undefined && effect.why !== 'duplicate')
      for (const statement of witness.manifest.evidence?.statements(effect.kept) ?? [])
        witness.doubt(statement);
    if (effect.kind === 'cite' || effect.kind === 'refuse') judge(effect, moment);
    else {
      witness.perform(effect);
      oracle.perform?.(effect);
    }
  }
}

export function judgeReason(witness: Witness, oracle: Oracle, reason: Reason, moment: Moment): Judged {
  const { rules, refusals } = witness.manifest;
  const name = reason.kind === 'cite' ? reason.rule.slice(reason.rule.indexOf('/') + 1) : reason.why;
  const sentence = reason.kind === 'cite' ? rules[reason.rule]?.sentence : refusals[reason.why];
  const because = reason.because as Values;
  const claims = {
    'every blank is filled':
      sentence !== undefined && blanksOf(sentence).every((key) => isFilled(because[key])),
    'it names itself': (because.self ?? witness.self) === witness.self,
    'what it refuses is the message that is named': reason.kind === 'cite' || isAboutInput(reason, moment),
    ...shared[name]?.(because, moment, witness),
    ...oracle.rules['*']?.(because, moment),
    ...oracle.rules[name]?.(because, moment),
  };
  const isKnown = name in shared || name in oracle.rules;
  return [`${reason.kind}${isKnown ? '' : ', blanks only'}: ${name}`, because, claims];
}

export function judgeWaiting(witness: Witness, oracle: Oracle, waiting: Waiting): Judged {
  const told = waiting as Told;
  const awaited = told.type ?? told.message ?? told.part ?? told.phase;
  const { client, request: timestamp } = told.subject;
  const claims = {
    'the request is not executed':
      client === undefined || !witness.hasExecuted({ client: client as `c${number}`, timestamp }),
    ...(oracle.waits[awaited]?.(told) ?? { 'the oracle knows this wait': false }),
  };
  return [`waits for: ${awaited}`, waiting, claims];
}

/** The feed tells a refusal as that of the message that came, unless it names another one. */
function isAboutInput(refusal: Extract<Reason, { kind: 'refuse' }>, { message }: Moment): boolean {
  const { type, slot } = refusal.because;
  const refused = (refusal.kept as Moment['message'] | undefined) ?? message;
  if (refused === null) return false;
  if (forgeries.has(refusal.why)) return true;
  const isPlain = 'digest' in refused && 'signature' in refused;
  return (type ?? refused.type) === refused.type && (!isPlain || (slot ?? refused.slot) === refused.slot);
}

type Shared = (because: Values, moment: Moment, witness: Witness) => Claims;

const isLast: Shared = ({ client, timestamp, last = timestamp }, _moment, { done }) => ({
  // After a state transfer, the trace does not show which requests the state contains.
  'no later request was executed': (done.get(client) ?? 0) <= Number(last),
});

const isWaiting: Shared = ({ client, timestamp }, { message }, { done }) => ({
  'it is the request that came': client === message?.client && timestamp === message.timestamp,
  'it is not executed': (done.get(client) ?? 0) < timestamp,
});

const sendsTo: Shared = ({ to }, { event }) => ({
  'it sends to them': [to].flat().every((id) => event.sent.some((envelope) => envelope.to === id)),
});

/** The rules that several protocols have under one name. */
const shared: Readonly<Record<string, Shared>> = {
  request: isWaiting,
  'duplicate-request': isWaiting,
  'reply-again': isLast,
  'stale-request': isLast,
  executed: ({ slot, requests }, _moment, { executed, commits }) => ({
    'it has executed the slot': slot === executed,
    'so many requests are new': requests === undefined || requests === commits.get(slot)?.execute.length,
  }),
  status: ({ from, answers }, { event, from: sender }) => ({
    'it names the sender': from === sender,
    'so many answers are sent':
      answers ===
      event.effects.filter(
        (effect) => effect.kind === 'send' && effect.to === from && effect.message.type !== 'STATUS',
      ).length,
  }),
  'send-block': sendsTo,
  'send-state': sendsTo,
  'fetch-state': sendsTo,
  'fetch-request': sendsTo,
};

const blanks = new Map<string, readonly string[]>();

function blanksOf(sentence: string): readonly string[] {
  const known = blanks.get(sentence) ?? [...sentence.matchAll(/\{(\w+)/g)].map(([, key]) => key ?? '');
  blanks.set(sentence, known);
  return known;
}

function isFilled(value: unknown): boolean {
  return value !== undefined && value !== null && value !== '' && !Number.isNaN(value);
}
