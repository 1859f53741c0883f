/**
 * Collusion: f + 1 liars, including the primary, lead two sides to different logs. They need not communicate,
 * because their plan is fixed. Slots form pairs: side `a` gets the two requests in order, and side `b` gets
 * them exchanged. Each colluder votes on each side for what that side received. Under an honest primary they
 * are honest too.
 */
import {
  type Behaviour,
  countIn,
  type Effect,
  type Message,
  primaryOf,
  type ReplicaId,
  type Request,
  replicasIn,
  requestDigest,
  type Sides,
  type Slot,
  type StepContext,
  sendTo,
  sidesOrHalves,
  type View,
} from '../../kit/index.ts';
import type { Proposal } from '../messages.ts';
import { makeCommit, makePrepare, makeProposal, withRequest } from '../ordering/votes.ts';
import { type PbftState, slotOf } from '../state.ts';

const lastSlot = { kind: 'count', least: 1, most: 1_000_000, optional: true, inFilesOnly: true } as const;

export const collude: Behaviour<PbftState> = {
  title: 'colludes to give the honest replicas different logs',
  parameters: {
    with: { kind: 'replicas', says: 'The other liars; f + 1 liars in all are enough.' },
    a: { kind: 'side', optional: true, says: 'Replicas that are told the truth. Default: half of the rest.' },
    b: {
      kind: 'side',
      optional: true,
      says: 'Replicas that are told the requests in exchanged order. Default: the other half.',
    },
    upTo: { ...lastSlot, says: 'The last slot of which the two sides hear. Default: no last one.' },
    rounds: {
      ...lastSlot,
      most: 2,
      inFilesOnly: true,
      says: 'With 1, it sends no COMMIT. Default: 2 rounds of votes.',
    },
  },
  outbound({ effects, state, parameters, memory, ctx }) {
    const fellows = replicasIn(parameters.with, ctx);
    const plan = { fellows, ...sidesOrHalves(parameters, ctx, fellows) };
    const upTo = countIn(parameters.upTo, [lastSlot.least, lastSlot.most], Number.POSITIVE_INFINITY);
    const isHeard = (effect: Effect): boolean =>
      effect.kind !== 'send' || fellows.includes(effect.to) || !isBeyond(effect.message, upTo);
    const isInRounds = (effect: Effect): boolean =>
      parameters.rounds !== 1 || !('message' in effect) || effect.message.type !== 'COMMIT';
    const lies = effects.flatMap((effect) => told(effect, state, plan, ctx));
    return { effects: lies.filter(isHeard).filter(isInRounds), memory };
  },
};

interface Plan extends Sides {
  readonly fellows: readonly ReplicaId[];
}

const ordering = new Set(['PRE-PREPARE', 'PREPARE', 'COMMIT', 'COMMIT-CERTIFICATE', 'CHECKPOINT']);

function isBeyond(message: Message, last: Slot): boolean {
  return ordering.has(message.type) && 'slot' in message && Number(message.slot) > last;
}

function told(effect: Effect, state: PbftState, plan: Plan, ctx: StepContext): readonly Effect[] {
  if (effect.kind !== 'send' && effect.kind !== 'broadcast') return [effect];
  const { message } = effect;
  const isOurs = [ctx.self, ...plan.fellows].includes(primaryOf(state.view, ctx.replicas));
  if (!isOurs || !ordering.has(message.type)) return [effect];
  if (effect.kind === 'send') return plan.b.includes(effect.to) ? [] : [effect];
  const { slot } = message as Message & { readonly slot: Slot };
  const resend = effect.resend ? ({ resend: true } as const) : {};
  const truth = [...plan.a, ...plan.fellows].map((to): Effect => ({ kind: 'send', to, message, ...resend }));
  return [...truth, ...swappedMessages(message.type, slot, state, plan, ctx)];
}

/** The messages for side `b`, once both requests of a pair are known. */
function swappedMessages(
  type: string,
  slot: Slot,
  state: PbftState,
  plan: Plan,
  ctx: StepContext,
): readonly Effect[] {
  const isPrimary = primaryOf(state.view, ctx.replicas) === ctx.self;
  if (type !== (isPrimary ? 'PRE-PREPARE' : 'PREPARE')) return [];
  const low = slot % 2 === 0 ? slot - 1 : slot;
  const [first, second] = [requestAt(state, low), requestAt(state, low + 1)];
  if (first === null || second === null) return [];
  const swapped = [
    { slot: low, request: second },
    { slot: low + 1, request: first },
  ];
  const messages = swapped.flatMap((proposal) => statements(state.view, proposal, isPrimary, ctx));
  return sendTo(plan.b, messages);
}

function requestAt(state: PbftState, slot: Slot): Request | null {
  const entry = slotOf(state, slot);
  return entry?.view === state.view && entry.proposal !== null ? entry.request : null;
}

function statements(
  view: View,
  { slot, request }: { readonly slot: Slot; readonly request: Request },
  isPrimary: boolean,
  ctx: StepContext,
): readonly Message[] {
  const digest = requestDigest(request);
  if (isPrimary) {
    const proposal = makeProposal(ctx, view, slot, digest);
    return [withRequest(proposal, request), makeCommit(ctx, proposal)];
  }
  const statement = { view, slot, digest } as Proposal;
  return [makePrepare(ctx, statement), makeCommit(ctx, statement)];
}
