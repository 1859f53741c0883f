/** Reads the picture `accounts` from the trace and from the ledger of each replica. */
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import { plainRole } from '../../../../../core/kernel/spec.ts';
import { letterOfNumber } from '../../../../../core/text/letters.ts';
import type { ReplicaFrame } from '../../../../../session/frames/frame.ts';
import { readNames } from '../../../script/model/accounts.ts';
import {
  findFlight,
  listAllPayments,
  listExecutions,
  listPayments,
  type Payment,
} from '../../../script/service/payments.ts';
import { type EventRange, frameAt } from '../../../script/service/reading.ts';
import type { ScriptState } from '../../../script/service/script-state.ts';
import {
  type Accounts,
  type Balance,
  type Outcome,
  type ReplicaAccounts,
  RING_ACCOUNTS,
  type RingAccounts,
} from '../../model/accounts.ts';

interface LetteredPayment extends Payment {
  readonly letter: string;
}

/** A message with a payment that has reached a replica. */
interface Arrival {
  readonly payment: LetteredPayment;
  readonly isRefused: boolean;
  readonly isProposal: boolean;
}

const MAX_KEY_PAYMENTS = 4;

export function readAccounts(at: EventRange): Accounts {
  const payments = letterPayments(at);
  return {
    payments: payments.map(({ letter, row }) => ({
      letter,
      payee: Number(row.to),
      amount: formatAmount(row),
    })),
    replicas: frameAt(at).replicas.map((replica) => readReplica(replica, payments, at)),
  };
}

export function readRingAccounts(at: EventRange): RingAccounts {
  const sent = listAllPayments(at).slice(0, MAX_KEY_PAYMENTS);
  const given = sent.map(({ digest }) => at.run.recording.log.values.letterAt(digest, at.to));
  // A payment gets its letter when it is proposed. Until then, it has the next free one.
  const free = sent.map((_, index) => letterOfNumber(index)).filter((letter) => !given.includes(letter));
  return {
    payments: sent.map(({ row }, index) => ({
      letter: given[index] ?? free.shift() ?? '',
      payer: Number(row.account),
      payee: Number(row.to),
      amount: formatAmount(row),
    })),
    balances: frameAt(at).replicas.map(({ id, status, behaviour }) =>
      status === 'crashed' || behaviour !== 'honest' ? [] : readBalances(id, RING_ACCOUNTS, at, sent[0]),
    ),
  };
}

/** "100 USD to Tom", by the letter that the ring gives a payment. Only for payees that have a name. */
export function namePayments({ run, cursor, owners = '' }: ScriptState): Readonly<Record<string, string>> {
  const named = listPayments({ run, from: 0, to: cursor }).flatMap(({ digest, row }) => {
    const letter = run.recording.log.values.letterAt(digest, cursor);
    const payee = readNames(owners).accounts?.[Number(row.to)];
    return letter === null || payee === undefined ? [] : [[letter, `${formatAmount(row)} to ${payee}`]];
  });
  return Object.fromEntries(named);
}

function formatAmount({ amount, asset }: Payment['row']): string {
  return `${String(amount).replace(/\.0+$/, '')} ${asset}`;
}

export function letterPayments(at: EventRange): readonly LetteredPayment[] {
  return listPayments(at).map((payment, index) => ({ ...payment, letter: letterOfNumber(index) }));
}

function readReplica(
  replica: ReplicaFrame,
  payments: readonly LetteredPayment[],
  at: EventRange,
): ReplicaAccounts {
  const { id } = replica;
  const role = roleOf(replica);
  if (role === 'liar' || role === 'down')
    return { id, role, received: [], proposed: [], deliverable: [], balances: [] };
  const arrivals = listArrivals(replica, payments, at);
  const executions = listExecutions(id, at);
  const outcomeOf = (payment: Payment): Outcome | null => {
    const execution = executions.find(
      ({ request }) => request.client === payment.client && request.timestamp === payment.timestamp,
    );
    if (execution) return execution.isPaid ? 'paid' : 'refused';
    const own = arrivals.filter((arrival) => arrival.payment === payment);
    if (own.length === 0) return null;
    return own.every(({ isRefused }) => isRefused) ? 'ignored' : 'waiting';
  };
  // A payment may also be executed as a part of a block, without a message of its own.
  const inOrder = [...new Set([...arrivals.map(({ payment }) => payment), ...payments])];
  const proposals = arrivals.filter(({ isProposal, isRefused }) => isProposal && !isRefused);
  return {
    id,
    role,
    received: inOrder.flatMap((payment) => {
      const outcome = outcomeOf(payment);
      return outcome === null ? [] : { letter: payment.letter, outcome };
    }),
    proposed: [...new Set(proposals.map(({ payment }) => payment.letter))],
    deliverable: payments
      .filter((payment) => outcomeOf(payment) === null && findFlight(payment, id, at))
      .map(({ letter }) => letter),
    balances: readBalances(
      id,
      payments.flatMap(({ row }) => [Number(row.account), Number(row.to)]),
      at,
    ),
  };
}

function roleOf({ id, status, behaviour, glyph }: ReplicaFrame): ReplicaAccounts['role'] {
  if (status === 'crashed') return 'down';
  if (behaviour !== 'honest') return 'liar';
  if (!glyph || glyph.leaders.length === 0 || glyph.role === plainRole) return null;
  return glyph.leaders.includes(id) ? 'leader' : 'follower';
}

function listArrivals(
  { id, glyph }: ReplicaFrame,
  payments: readonly LetteredPayment[],
  { run, to }: EventRange,
): readonly Arrival[] {
  return run.recording.slice(0, to).flatMap((event) => {
    if (event.kind !== 'replica' || event.replica !== id || event.input.kind !== 'message') return [];
    const { from, message } = event.input.envelope;
    const { digest, slot } = run.assembly.manifest.summary(message);
    const payment = payments.find((candidate) => candidate.digest === digest);
    if (payment === undefined) return [];
    return {
      payment,
      isRefused: event.effects.some(({ kind }) => kind === 'refuse'),
      isProposal: slot !== null && from === glyph?.leaders[0],
    };
  });
}

/** @param payment chooses the asset; absent: the first one */
export function readBalances(
  replica: ReplicaId,
  accounts: readonly number[],
  { run, to }: EventRange,
  payment?: Payment,
): readonly Balance[] {
  const asset = payment?.row.asset === undefined ? {} : { asset: String(payment.row.asset) };
  const { application } = run.assembly;
  const state = run.recording.stateAt(replica, to)?.application ?? application.genesis;
  return [...new Set(accounts)].map((account) => ({
    account,
    before: application.balance(application.genesis, { account, ...asset }),
    now: application.balance(state, { account, ...asset }),
  }));
}
