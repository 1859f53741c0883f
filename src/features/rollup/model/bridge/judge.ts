/**
 * The end of a dispute. The ledger executes one step itself, or somebody ran out of time. Who was wrong loses
 * a bond: half of it goes to the other side. The rest is lost, so that nobody gains by a challenge to an own
 * batch.
 */
import type { Hex } from '../../../../core/kernel/ids.ts';
import { struct } from '../../../../core/ledger/bytes/composites.ts';
import { u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { defineOperation, type LedgerOperation } from '../../../../core/ledger/operation.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import type { RollupProgram } from '../execution/program.ts';
import { batches, type Dispute, disputes, getRollup, goesOn, pendingBatch, writeRollup } from './book.ts';
import { currentTick, ticksOf } from './clock.ts';
import { codes } from './codes.ts';
import { findDispute, lateBy, turnOf } from './disputes.ts';
import { isData, isWrongStep, rootAfter } from './evidence.ts';
import { limits } from './limits.ts';
import { move, short, usd } from './money.ts';
import { proving, refuting, resolving } from './rows/disputes.ts';

const verdict = struct([
  ['batch', u64],
  ['challenger', u32],
  ['winner', u32],
  ['won', u128],
  ['burned', u128],
]);

/** @param judges the current program, and the outdated one */
export function proverOf(judges: readonly RollupProgram[]): LedgerOperation {
  const isRight = (state: StateReader, number: bigint, challenger: number, proof: Hex): boolean | null => {
    const found = findDispute(state, number, challenger);
    if (found === null) return null;
    const { batch, dispute } = found;
    if (dispute.about.kind !== 'root') return isData(batch, proof) ? true : null;
    const after = rootAfter(state, number, batch, dispute.about, proof, judges);
    return after === null ? null : after === dispute.about.to;
  };
  return defineOperation(proving, {
    event: [38, 'judged', verdict],
    check(state, { batch, challenger, proof }) {
      const found = findDispute(state, batch, challenger);
      if (found === null) return codes.E_BATCH;
      const { about } = found.dispute;
      const steps = about.kind === 'root' ? about.high - about.low : 1n;
      if (steps > 1n) return codes.E_TURN;
      if (isRight(state, batch, challenger, proof) !== null) return codes.OK;
      return about.kind === 'root' ? codes.E_WITNESS : codes.E_DATA;
    },
    execute: (state, { batch, challenger, proof }) =>
      end(state, batch, challenger, isRight(state, batch, challenger, proof) ? 'sequencer' : 'challenger'),
  });
}

/** With all roots on the ledger, no dispute is needed: one row shows the wrong step. */
export function refuterOf(judges: readonly RollupProgram[]): LedgerOperation {
  return defineOperation(refuting, {
    event: [45, 'refuted', verdict],
    check(state, { batch: number, proof }) {
      const batch = pendingBatch(state, number);
      if (batch === null) return codes.E_BATCH;
      if (batch.traceRoot === null) return codes.E_TURN;
      const late = currentTick(state) - batch.tick - limits.challengeTicks;
      if (late > 0n) return short(codes.E_LATE, late);
      return isWrongStep(state, number, batch, proof, judges) ? codes.OK : codes.E_WITNESS;
    },
    execute: (state, { account, batch }) => ({
      batch,
      challenger: account,
      winner: account,
      ...revert(state, batch, account),
    }),
  });
}

export const resolve = defineOperation(resolving, {
  event: [39, 'resolved', verdict],
  check(state, { batch, challenger }) {
    const dispute = disputes.read(state, [batch, challenger]);
    if (dispute === null || !goesOn(dispute)) return codes.E_BATCH;
    const rest = 1n - lateBy(dispute, currentTick(state));
    return pendingBatch(state, batch) === null || rest <= 0n ? codes.OK : short(codes.E_NOT_DUE, rest);
  },
  execute(state, { batch, challenger }) {
    const found = findDispute(state, batch, challenger);
    if (found === null) return giveBack(state, batch, challenger);
    const loser = turnOf(found.dispute);
    return end(state, batch, challenger, loser === 'sequencer' ? 'challenger' : 'sequencer');
  },
});

/** Another dispute has refuted the batch, or the rollup is closed. */
function giveBack(state: StateView, batch: bigint, challenger: number) {
  move(state, challenger, usd, disputes.read(state, [batch, challenger])?.bond ?? 0n);
  disputes.write(state, [batch, challenger], null);
  return { batch, challenger, winner: challenger, won: 0n, burned: 0n };
}

function end(state: StateView, number: bigint, challenger: number, winner: keyof Dispute['left']) {
  const dispute = disputes.read(state, [number, challenger]);
  const bond = dispute?.bond ?? 0n;
  if (winner === 'challenger') {
    disputes.write(state, [number, challenger], null);
    move(state, challenger, usd, bond);
    return { batch: number, challenger, winner: challenger, ...revert(state, number, challenger) };
  }
  const [rollup, batch] = [getRollup(state), batches.get(state, number)];
  const about = { kind: dispute?.about.kind === 'data' ? 'shown' : 'lost' } as const;
  disputes.write(state, [number, challenger], dispute && { ...dispute, bond: 0n, about });
  const won = bond / 2n;
  const burned = bond - won;
  writeRollup(state, { ...rollup, burned: rollup.burned + burned });
  batches.write(state, number, { ...batch, disputes: batch.disputes - 1, settled: ticksOf(state) });
  move(state, batch.poster, usd, won);
  return { batch: number, challenger, winner: batch.poster, won, burned };
}

/** Takes back a batch and all that follow it. Half of its bond goes to whoever refuted it. */
function revert(state: StateView, number: bigint, winner: number) {
  const [rollup, { bond }] = [getRollup(state), batches.get(state, number)];
  const won = bond / 2n;
  const burned = bond - won;
  const pending = rollup.pending.slice(0, rollup.pending.indexOf(number));
  writeRollup(state, { ...rollup, pending, since: ticksOf(state), burned: rollup.burned + burned });
  batches.write(state, number, null);
  move(state, winner, usd, won);
  return { won, burned };
}
