/** The actions of a file that send a request: a payment, a payment through one replica, and a proposal. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { letterOfNumber, numberOfLetter } from '../../../../core/text/letters.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import { requestTo } from '../../../../session/faults/independent-payment.ts';
import { NotNow } from '../model/mistake.ts';
import type { PhraseArguments } from './phrase.ts';
import { type ActPhrase, type EventRange, frameAt, glyphAt } from './reading.ts';

const PAY = 'pay <number> <word> from account <account> to account <payee>[ by <client>][ with nonce <id>]';

export const requestActs: readonly ActPhrase[] = [
  {
    form: PAY,
    example: 'pay 25 USD from account 1 to account 2 by c0 with nonce 0',
    means:
      'a client gets one more request; `by` and `with` are optional; of two equal nonces only one is paid',
    commands: (slots, at) => [pay(slots, at)],
  },
  {
    form: `${PAY} via <replica>`,
    example: 'pay 25 USD from account 1 to account 2 via R1',
    means: 'the same, but the client asks only this replica, also when it retries',
    commands: (slots, at) => [{ ...pay(slots, at), to: slots.replica }],
  },
  {
    form: '<replica> proposes <word>',
    example: 'R1 proposes B',
    means:
      'a free client sends a new payment to this replica alone; where leaders are elected, a follower also ' +
      'times out. Values get their letters in the order in which they are proposed, so name the next one',
    commands: propose,
  },
];

/** The command that lets the replica's next timeout happen now. */
export function timeOut(at: EventRange, replica: ReplicaId): Intervention {
  const { timers = [], glyph } = frameAt(at).replicas[replica] ?? {};
  const timer = timers.find(({ name, idle }) => glyph?.armed?.includes(name) ?? !idle);
  if (timer === undefined) throw new NotNow(`expected a running timer at R${replica}, found none`);
  return { do: 'expire', replica, timer: timer.name };
}

function pay(
  { number, word: asset, account, payee: to, client, id: nonce }: PhraseArguments,
  { run }: EventRange,
): Intervention {
  return {
    do: 'submit',
    row: { kind: 'transfer', account, to, asset, amount: String(number), ...(nonce !== '' && { nonce }) },
    ...(client !== '' && { client: run.assembly.plan.clients.findIndex(({ id }) => id === client) }),
  };
}

function propose({ replica, word }: PhraseArguments, at: EventRange): readonly Intervention[] {
  const { run, to: cursor } = at;
  const next = run.recording.log.values.names.countAt(cursor);
  // Requests that wait may still take the letters before this one.
  const waiting = frameAt(at).clients.filter(({ request }) => request?.state === 'waiting').length;
  const number = numberOfLetter(word) ?? -1;
  if (number < next || number > next + waiting)
    throw new NotNow(`expected the letter of the next value, ${letterOfNumber(next)}, found ${word}`);
  const needsElection = run.assembly.manifest.heartbeats && !glyphAt(at, replica)?.leaders.includes(replica);
  return [requestTo(run, cursor, replica), ...(needsElection ? [timeOut(at, replica)] : [])];
}
