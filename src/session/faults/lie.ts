/**
 * The commands of the Lie tool. A liar cannot forge a request, so two clients send payments that spend the
 * same money. The liar runs two copies (Twins, Bano et al. 2020), and each offers one payment to one side.
 * Replicas that lie already join in.
 */
import type { OperationReading } from '../../core/kernel/application.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Intervention } from '../branches/intervention.ts';
import { listLiars, type Sides, sidesAgainst } from '../frames/fault-tools.ts';
import type { Frame } from '../frames/frame.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import {
  conflictingPayment,
  freeClients,
  immediatePayment,
  planPaymentPair,
  submitBy,
  withNonce,
} from './payments.ts';

/** The accounts that are tried first for new payments. */
interface Payers {
  readonly rival?: number | undefined;
  /** For those that only keep a chain busy until the liar's turn. */
  readonly ordinary: readonly number[];
}

interface DoubleSpend {
  /** The client that sends the second payment. */
  readonly client: number;
  readonly commands: readonly Intervention[];
}

/**
 * The two copies come first. The protocol's own equivocation follows, if it has one. The last plans are
 * for a liar whose turn to propose is still some way off.
 */
export function planLies(
  run: PageRun,
  frame: Frame,
  added: readonly ReplicaId[],
  payers: Payers = { ordinary: [] },
): readonly (readonly Intervention[])[] {
  const { collude, equivocate } = run.assembly.manifest.behaviours;
  const liars = [...new Set([...added, ...listLiars(frame)])];
  const alone =
    equivocate?.parameters?.firstClient && planLieOfOne(run, frame, added, sidesAgainst(liars, frame));
  if (alone) return [alone];
  const spend = frame.task ? null : planDoubleSpend(run, frame, payers.rival);
  const own = liars.map((replica) => ({
    do: 'behave',
    replica,
    as: 'equivocate',
    ...sidesAgainst([...liars, ...listDeaf(run, frame)], frame),
  }));
  const copies = own.map((lie) => ({
    ...lie,
    // A protocol's own `collude` may follow another plan, which shares out no clients.
    as: liars.length > 1 && collude?.parameters?.client ? 'collude' : 'twin',
    ...(liars.length > 1 && { with: liars.filter((other) => other !== lie.replica) }),
    ...(spend && { client: `c${spend.client}` }),
  }));
  const ownFor = (client: number): readonly Intervention[] =>
    equivocate?.parameters?.rival ? own.map((lie) => ({ ...lie, rival: `c${client}` })) : own;
  const plans =
    equivocate?.parameters?.b === undefined ? [copies] : spend ? [copies, ownFor(spend.client)] : [own];
  // In a graph, two copies would sign two blocks in every round, even empty ones.
  if (run.assembly.manifest.board?.graph && liars.length === 1) plans.reverse();
  const [liar = 0] = liars;
  const direct = liars.length === 1 && isUnknownLeader(run, frame, liar) && { to: liar };
  const now = spend?.commands.map((command) => ({ ...command, ...direct })) ?? [];
  const later = plans.length > 1 && liars.length === 1 ? planForNextTurn(run, frame, liar, payers) : [];
  const [first, second] = freeClients(run, frame);
  // Where replicas take turns to carry payments, the liar must not wait for its own.
  const hurries = equivocate?.parameters?.client && { client: `c${first}` };
  const laterLies = ownFor(second).map((lie) => ({ ...lie, ...hurries }));
  return [...plans.map((lies) => [...lies, ...now]), ...later.map((payments) => [...laterLies, ...payments])];
}

/** Where replicas pass on a sender's value round by round, that sender listens to none of them. */
function listDeaf({ assembly }: PageRun, { task }: Frame): readonly ReplicaId[] {
  const sender = task?.sender ?? null;
  return sender !== null && assembly.manifest.rounds !== undefined ? [sender] : [];
}

/**
 * An equivocation with the parameter `firstClient` needs neither a second copy nor other liars. It takes two
 * conflicting payments straight from their clients. Null if no account can pay.
 */
function planLieOfOne(
  run: PageRun,
  frame: Frame,
  added: readonly ReplicaId[],
  sides: Sides,
): readonly Intervention[] | null {
  const [to = 0] = added;
  const pair = planPaymentPair(run, frame);
  if (pair === null) return null;
  const firstClient = `c${pair.client}`;
  const parameters = { ...sides, firstClient, client: `c${pair.rival}` };
  const commands: Intervention[] = added.map((replica) => ({
    do: 'behave',
    replica,
    as: 'equivocate',
    ...parameters,
  }));
  const isOnItsWay = frame.inFlight.some((flight) => flight.from === firstClient && flight.to === to);
  if (pair.submit) commands.push({ ...pair.submit, to });
  else if (!isOnItsWay) commands.push({ do: 'retry', client: pair.client, to });
  return [...commands, { ...pair.submitRival, to }];
}

/**
 * Clients would reach such a leader through a follower, and so through only one of its copies. They can ask
 * it directly if they trust a single reply.
 */
function isUnknownLeader(run: PageRun, { replicas, clients }: Frame, id: ReplicaId): boolean {
  if (run.assembly.manifest.cluster.model !== 'crash' || !replicas[id]?.glyph?.leaders.includes(id))
    return false;
  return !clients[0]?.request?.equal.includes(id);
}

/**
 * Where leaders take turns, the next one would use up both payments. These lists send them to the liar alone.
 * Each list has one more ordinary payment, because some chains reach the liar's turn only if there is work.
 */
function planForNextTurn(
  run: PageRun,
  frame: Frame,
  to: ReplicaId,
  payers: Payers,
): readonly (readonly Intervention[])[] {
  const first = immediatePayment(run, frame.cursor, payers.rival);
  if (first === null) return [];
  // The rivals may overtake the ordinary payments. If all had one payer, both rivals would then be refused.
  const otherPayer = payers.ordinary.find((account) => account !== first.account);
  const ordinary = immediatePayment(run, frame.cursor, otherPayer ?? payers.rival) ?? first;
  const [one, other, third] = freeClients(run, frame);
  return Array.from({ length: limits.paymentsBeforeLie + 1 }, (_, length) => {
    const nonce = Number(first.nonce) + (ordinary.account === first.account ? length : 0);
    return [
      ...Array.from({ length }, (_, ahead) =>
        submitBy(run, third, { ...ordinary.row, nonce: Number(ordinary.nonce) + ahead }),
      ),
      { ...submitBy(run, one, { ...first.row, nonce }), to },
      { ...submitBy(run, other, { ...conflictingPayment(run, first), nonce }), to },
    ];
  });
}

/** It uses the transfers that are on their way, and adds what is missing. Null if no account can pay. */
function planDoubleSpend(run: PageRun, frame: Frame, payer?: number): DoubleSpend | null {
  const transfers = frame.clients.map(({ id, request }): OperationReading | null => {
    const isNew = frame.inFlight.some(({ from, resend }) => from === id && !resend);
    return isNew && request?.operation?.row.kind === 'transfer' ? request.operation : null;
  });
  const sent = transfers.find((transfer) => transfer !== null);
  const first = sent ?? immediatePayment(run, frame.cursor, payer);
  if (first === null) return null;
  const rival = transfers.findIndex(
    (other) => other !== first && other?.account === first.account && other.nonce === first.nonce,
  );
  if (rival >= 0) return { client: rival, commands: [] };
  const [one, other] = freeClients(run, frame);
  const second = conflictingPayment(run, first);
  if (sent) return { client: one, commands: [submitBy(run, one, second)] };
  return { client: other, commands: [submitBy(run, one, withNonce(first)), submitBy(run, other, second)] };
}
