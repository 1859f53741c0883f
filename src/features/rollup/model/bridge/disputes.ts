/**
 * A dispute about a batch. The sequencer names the root in the middle, the challenger says whether it is
 * right, and the stretch on which they disagree is half as long. Each side has a clock, as in chess.
 */

import { struct, variant } from '../../../../core/ledger/bytes/composites.ts';
import { u32, u64 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import { defineOperation, type MissingAmount } from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { isRoot } from '../execution/payload.ts';
import {
  batches,
  type Dispute,
  disputes,
  goesOn,
  needsProof,
  type PendingBatch,
  pendingBatch,
  readRollup,
} from './book.ts';
import { addParticipant, currentTick, ticksOf } from './clock.ts';
import { codes } from './codes.ts';
import { limits } from './limits.ts';
import { checkPayment, move, short, usd } from './money.ts';
import { answering, challenging, halving } from './rows/disputes.ts';

export const challenge = defineOperation(challenging, {
  event: variant(35, 'challenged', [
    ['batch', u64],
    ['challenger', u32],
  ]),
  check(state, { account, batch: number, about }) {
    const batch = pendingBatch(state, number);
    if (batch === null) return codes.E_BATCH;
    const late = currentTick(state) - batch.tick - (about === 0 ? limits.challengeTicks : limits.dataTicks);
    const bond = checkPayment(state, account, usd, limits.challengerBond);
    return firstBroken<Code | MissingAmount>([
      [codes.E_TURN, !needsProof(state)],
      [codes.E_DATA, about === 0 || readRollup(state)?.type === 1],
      [codes.E_TURN, mayDoubt(disputes.read(state, [number, account]), about)],
      [short(codes.E_LATE, late), late <= 0n],
      [bond, bond === codes.OK],
    ]);
  },
  execute(state, { account, batch: number, about }) {
    const batch = batches.get(state, number);
    const { from, root: to, messages, transactions } = batch;
    const steps = { low: 0n, high: messages + transactions, from, to, middle: null };
    disputes.write(state, [number, account], {
      bond: limits.challengerBond,
      left: { sequencer: about === 0 ? limits.clockTicks : limits.dataTicks, challenger: limits.clockTicks },
      tick: ticksOf(state),
      about: about === 0 ? { kind: 'root', ...steps } : { kind: 'data' },
    });
    batches.write(state, number, { ...batch, disputes: batch.disputes + 1 });
    move(state, account, usd, -limits.challengerBond);
    addParticipant(state, account);
    return { batch: number, challenger: account };
  },
});

function mayDoubt(before: Dispute | null, about: number): boolean {
  return before === null || (before.about.kind === 'shown' && about === 0);
}

const stretch = struct([
  ['batch', u64],
  ['challenger', u32],
  ['low', u64],
  ['high', u64],
]);

export const halve = defineOperation(halving, {
  event: [36, 'halved', stretch],
  check(state, { account, batch: number, challenger, root }) {
    const found = findDispute(state, number, challenger);
    if (found === null) return codes.E_BATCH;
    const { batch, dispute } = found;
    const late = lateBy(dispute, currentTick(state));
    const isNext = batch.poster === account && isToHalve(dispute);
    return firstBroken<Code | MissingAmount>([
      [codes.E_TURN, isNext],
      [codes.E_DATA, isRoot(root)],
      [short(codes.E_LATE, late), late <= 0n],
    ]);
  },
  execute: (state, { batch, challenger, root }) =>
    next(state, [batch, challenger], (about) => ({ ...about, middle: root })),
});

export const answer = defineOperation(answering, {
  event: [37, 'answered', stretch],
  check(state, { account, batch }) {
    const found = findDispute(state, batch, account);
    if (found === null) return codes.E_BATCH;
    const { dispute } = found;
    const late = lateBy(dispute, currentTick(state));
    return firstBroken<Code | MissingAmount>([
      [codes.E_TURN, turnOf(dispute) === 'challenger'],
      [short(codes.E_LATE, late), late <= 0n],
    ]);
  },
  execute: (state, { account, batch, answer: given }) =>
    next(state, [batch, account], (about) => {
      const [middle, root] = [middleOf(about), about.middle ?? about.to];
      const half = given === 0 ? { low: middle, from: root } : { high: middle, to: root };
      return { ...about, ...half, middle: null };
    }),
});

/** A dispute that goes on, with its batch. */
export function findDispute(
  state: StateReader,
  number: bigint,
  challenger: number,
): { readonly batch: PendingBatch; readonly dispute: Dispute } | null {
  const batch = pendingBatch(state, number);
  const dispute = disputes.read(state, [number, challenger]);
  return batch && dispute && goesOn(dispute) ? { batch, dispute } : null;
}

/** Whose clock runs. At the last step it is the sequencer's, who has claimed what the step does. */
export function turnOf({ about }: Dispute): keyof Dispute['left'] {
  return about.kind === 'root' && about.middle !== null ? 'challenger' : 'sequencer';
}

/** The ticks by which the side whose turn it is has used too many. */
export function lateBy(dispute: Dispute, tick: bigint): bigint {
  return ticksUsed(dispute, tick) - dispute.left[turnOf(dispute)];
}

/** Only whole ticks count, so that many steps need no longer clocks. */
function ticksUsed(dispute: Dispute, tick: bigint): bigint {
  return tick - dispute.tick - 1n;
}

type DisputedRange = Dispute['about'] & { readonly kind: 'root' };

export function isToHalve({ about }: Dispute): boolean {
  return about.kind === 'root' && about.middle === null && about.high - about.low > 1n;
}

export function middleOf({ low, high }: Pick<DisputedRange, 'low' | 'high'>): bigint {
  return (low + high) / 2n;
}

/** Makes a move in a dispute about a root, and stops the clock of who made it. */
function next(
  state: StateView,
  id: readonly [batch: bigint, challenger: number],
  moved: (about: DisputedRange) => DisputedRange,
) {
  const [batch, challenger] = id;
  const dispute = disputes.read(state, id);
  if (dispute?.about.kind !== 'root') return { batch, challenger, low: 0n, high: 0n };
  const turn = turnOf(dispute);
  const left = { ...dispute.left, [turn]: dispute.left[turn] - ticksUsed(dispute, currentTick(state)) };
  const about = moved(dispute.about);
  disputes.write(state, id, { ...dispute, left, tick: ticksOf(state), about });
  return { batch, challenger, low: about.low, high: about.high };
}
