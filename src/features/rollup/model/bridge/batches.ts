/** The life of a batch: posted with a bond, and final when nobody has refuted it in time. */
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { bool, h32, u32, u64 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import {
  defineOperation,
  type LedgerOperation,
  type MissingAmount,
} from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { treeRoot } from '../../../../core/ledger/rfc6962.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { dataRoot, isRoot, readPayload, traceLeaves } from '../execution/payload.ts';
import {
  batches,
  getRollup,
  needsProof,
  pendingBatch,
  type Rollup,
  readRollup,
  tipOf,
  writeRollup,
} from './book.ts';
import { addParticipant, currentTick, startClock, ticksOf } from './clock.ts';
import { codes } from './codes.ts';
import { overdueAfter, waitOf } from './inbox.ts';
import { limits } from './limits.ts';
import { checkPayment, move, short, usd } from './money.ts';
import { finalising, posting, starting } from './rows/batches.ts';

/** @param root the state of the rollup before its first batch */
export function starterOf(root: Digest): LedgerOperation {
  return defineOperation(starting, {
    event: variant(32, 'started', [['sequencer', u32]]),
    check: (state, { type, judge }) =>
      firstBroken<Code>([
        [codes.E_BATCH, readRollup(state) === null],
        [codes.E_TERM, type <= 2 && judge <= 1],
      ]),
    execute(state, { sequencer, type, judge }) {
      const none = { taken: 0n, batches: 0n, messages: 0n, burned: 0n, pending: [], escrow: [] };
      writeRollup(state, { ...none, sequencer, type, judge, root, since: 0n, isClosed: false });
      startClock(state);
      addParticipant(state, sequencer);
      return { sequencer };
    },
  });
}

export const post = defineOperation(posting, {
  event: variant(33, 'posted', [
    ['batch', u64],
    ['root', h32],
  ]),
  check(state, { account, messages, transactions, root, data, trace }) {
    const [rollup, tick] = [readRollup(state), currentTick(state)];
    if (rollup === null || rollup.isClosed) return codes.E_BATCH;
    const { taken } = tipOf(state, rollup);
    const [steps, waiting] = [messages + transactions, rollup.messages - taken];
    const skipped = overdueAfter(state, rollup, taken, tick) - messages;
    const mayPost = account === rollup.sequencer || waitOf(state, rollup, taken, tick) > limits.replaceTicks;
    const bond = checkPayment(state, account, usd, limits.sequencerBond);
    return firstBroken<Code | MissingAmount>([
      [codes.E_TURN, mayPost],
      [short(codes.E_MESSAGES, messages - waiting), messages <= waiting],
      [short(codes.E_FORCED_SKIPPED, skipped), skipped <= 0n],
      [codes.E_AMOUNT, steps > 0n],
      [short(codes.E_LONG, steps - limits.steps), steps <= limits.steps],
      [codes.E_LONG, rollup.pending.length < limits.pending],
      [codes.E_DATA, isRoot(root) && rootOf(rollup, data, transactions) !== null],
      [codes.E_DATA, trace === '' || (trace.endsWith(root) && BigInt(trace.length) === 64n * steps)],
      [codes.E_DATA, trace === '' || !needsProof(state)],
      [bond, bond === codes.OK],
    ]);
  },
  execute(state, { account, messages, transactions, root, data, trace }) {
    const rollup = getRollup(state);
    const [number, tip] = [rollup.batches + 1n, tipOf(state, rollup)];
    batches.write(state, number, {
      poster: account,
      bond: limits.sequencerBond,
      from: tip.root,
      root,
      taken: tip.taken,
      messages,
      transactions,
      dataRoot: rootOf(rollup, data, transactions) ?? '',
      traceRoot: trace === '' ? null : treeRoot(traceLeaves(tip.root + trace)),
      tick: ticksOf(state),
      disputes: 0,
      settled: 0n,
    });
    writeRollup(state, { ...rollup, batches: number, pending: [...rollup.pending, number] });
    move(state, account, usd, -limits.sequencerBond);
    addParticipant(state, account);
    return { batch: number, root };
  },
});

/** The root over the transactions, or null if the data are not what this type of rollup posts. */
function rootOf({ type }: Pick<Rollup, 'type'>, data: Hex, transactions: bigint): Digest | null {
  if (type === 1) return isRoot(data) ? data : null;
  const form = type === 2 ? 'unsigned' : 'signed';
  const entries = readPayload(data, form);
  return entries !== null && BigInt(entries.length) === transactions ? dataRoot(entries, form) : null;
}

/** A batch that continued a refuted one can never be final. It ends at once, and its bond is returned. */
export const finalise = defineOperation(finalising, {
  event: variant(34, 'ended', [
    ['batch', u64],
    ['isFinal', bool],
  ]),
  check(state, { batch: number }) {
    const [rollup, batch] = [readRollup(state), batches.read(state, number)];
    if (rollup === null || batch === null) return codes.E_BATCH;
    if (pendingBatch(state, number) === null) return codes.OK;
    const before = BigInt(rollup.pending.indexOf(number));
    const rest = endOf(batch) - currentTick(state);
    return firstBroken<Code | MissingAmount>([
      [short(codes.E_NOT_DUE, rest), rest <= 0n],
      [short(codes.E_DISPUTED, BigInt(batch.disputes)), batch.disputes === 0],
      [short(codes.E_EARLIER, before), before === 0n],
    ]);
  },
  execute(state, { batch: number }) {
    const [rollup, batch] = [getRollup(state), pendingBatch(state, number)];
    if (batch === null || !needsProof(state)) return endBatch(state, number);
    // Its proof has not come in time. It is taken back with all that follow it, and its bond is lost.
    writeRollup(state, { ...rollup, pending: [], since: ticksOf(state), burned: rollup.burned + batch.bond });
    batches.write(state, number, null);
    return { batch: number, isFinal: false };
  },
});

/** Returns the bond of a batch, which is final if it was the first one that waited. */
export function endBatch(state: StateView, number: bigint) {
  const [rollup, batch] = [getRollup(state), batches.get(state, number)];
  const [first, ...pending] = rollup.pending;
  const taken = batch.taken + batch.messages;
  const isFinal = first === number;
  if (isFinal) writeRollup(state, { ...rollup, pending, root: batch.root, taken });
  move(state, batch.poster, usd, batch.bond);
  batches.write(state, number, null);
  return { batch: number, isFinal };
}

/** The first tick in which a batch can become final. */
export function endOf({ tick, settled }: { readonly tick: bigint; readonly settled: bigint }): bigint {
  const [challenged, rested] = [tick + limits.challengeTicks, settled + limits.restTicks];
  return (challenged > rested ? challenged : rested) + 1n;
}
