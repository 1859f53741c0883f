/**
 * The ways out of a rollup. What an account withdrew there is paid here once it is final. If the sequencer
 * leaves a message waiting for too long, everybody can take what the last final state says. A false root can
 * promise more than the escrow holds. Then an account gets what is left.
 */
import type { Hex } from '../../../../core/kernel/ids.ts';
import { map, struct } from '../../../../core/ledger/bytes/composites.ts';
import { u16, u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import { defineOperation, type MissingAmount } from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { amountAt, readAccount, withMore } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { createTrieView, type StateView } from '../../../../core/ledger/state/view.ts';
import { type Amounts, withdrawals } from '../execution/program.ts';
import { onWitness } from '../execution/witness.ts';
import { escaped, getRollup, messages, paid, readRollup, tipOf, writeRollup } from './book.ts';
import { currentTick } from './clock.ts';
import { codes } from './codes.ts';
import { waitOf } from './inbox.ts';
import { limits } from './limits.ts';
import { move, short } from './money.ts';
import { claiming, escaping, refunding } from './rows/money.ts';

const payment = struct([
  ['account', u32],
  ['amounts', map(u16, u128)],
]);

export const claim = defineOperation(claiming, {
  event: [42, 'claimed', payment],
  check(state, { account, proof }) {
    const due = unpaidWithdrawals(state, account, proof);
    return firstBroken<Code>([
      [codes.E_BATCH, readRollup(state) !== null],
      [codes.E_WITNESS, due !== null],
      [codes.E_AMOUNT, due?.length !== 0],
      [codes.E_ESCROW, withinEscrow(state, due ?? []).length > 0],
    ]);
  },
  execute(state, { account, proof }) {
    const due = withinEscrow(state, unpaidWithdrawals(state, account, proof) ?? []);
    const before = paid.read(state, account) ?? [];
    paid.write(
      state,
      account,
      due.reduce((sum, [asset, amount]) => withMore(sum, asset, amount), before),
    );
    return payOut(state, account, due);
  },
});

/** What an account withdrew and was not paid; null without a proof. */
function unpaidWithdrawals(state: StateReader, account: number, proof: Hex): Amounts | null {
  const before = paid.read(state, account) ?? [];
  const all = finalRecord(state, proof, (record) => withdrawals.read(record, account) ?? []);
  const due = all?.map(([asset, amount]) => [asset, amount - amountAt(before, asset)] as const);
  return due?.filter(([, amount]) => amount > 0n) ?? null;
}

export const leave = defineOperation(escaping, {
  event: [43, 'escaped', payment],
  check(state, { account, proof }) {
    const rollup = readRollup(state);
    if (rollup === null) return codes.E_BATCH;
    const waited = waitOf(state, rollup, tipOf(state, rollup).taken, currentTick(state));
    const rest = limits.escapeTicks - waited;
    const owned = balances(state, account, proof);
    return firstBroken<Code | MissingAmount>([
      [short(codes.E_NOT_DUE, rest), rollup.isClosed || rest <= 0n],
      [codes.E_TURN, escaped.read(state, account) === null],
      [codes.E_WITNESS, owned !== null],
      [codes.E_AMOUNT, owned?.length !== 0],
      [codes.E_ESCROW, withinEscrow(state, owned ?? []).length > 0],
    ]);
  },
  execute(state, { account, proof }) {
    const owned = withinEscrow(state, balances(state, account, proof) ?? []);
    escaped.write(state, account, true);
    writeRollup(state, { ...getRollup(state), isClosed: true, pending: [] });
    return payOut(state, account, owned);
  },
});

function balances(state: StateReader, account: number, proof: Hex): Amounts | null {
  return finalRecord(state, proof, (record) => readAccount(record, account).balances);
}

export const refund = defineOperation(refunding, {
  event: [44, 'refunded', payment],
  check(state, { message: number }) {
    const rollup = readRollup(state);
    const isLost = rollup?.isClosed === true && number > rollup.taken;
    const found = messages.read(state, number)?.message;
    if (!isLost || found?.kind !== 'enter') return codes.E_BATCH;
    return withinEscrow(state, [[found.asset, found.amount]]).length > 0 ? codes.OK : codes.E_ESCROW;
  },
  execute(state, { account, message: number }) {
    const found = messages.read(state, number)?.message;
    messages.write(state, number, null);
    if (found?.kind !== 'enter') return { account, amounts: [] };
    return payOut(state, found.account, withinEscrow(state, [[found.asset, found.amount]]));
  },
});

/** Reads a record of the last final state from a proof; null if the proof does not show it. */
function finalRecord<T>(state: StateReader, proof: Hex, read: (record: StateReader) => T): T | null {
  const root = readRollup(state)?.root;
  return root === undefined ? null : onWitness(root, proof, (part) => read(createTrieView(part)));
}

/** The part of these amounts that the escrow still holds. */
function withinEscrow(state: StateReader, amounts: Amounts): Amounts {
  const escrow = readRollup(state)?.escrow ?? [];
  return amounts.flatMap(([asset, amount]) => {
    const left = amountAt(escrow, asset);
    return left > 0n ? [[asset, amount < left ? amount : left] as const] : [];
  });
}

function payOut(state: StateView, account: number, amounts: Amounts) {
  const rollup = getRollup(state);
  const escrow = amounts.reduce((rest, [asset, amount]) => withMore(rest, asset, -amount), rollup.escrow);
  writeRollup(state, { ...rollup, escrow });
  for (const [asset, amount] of amounts) move(state, account, asset, amount);
  return { account, amounts };
}
