/**
 * Messages from the main ledger to the rollup: money, and transactions that the sequencer would rather skip.
 * Each waits for a batch that takes it, and the longer it waits, the more others may do.
 */

import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { u16, u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import { defineOperation } from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { readAccount, withMore } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import type { InboxMessage } from '../execution/payload.ts';
import { getRollup, messages, type Rollup, readRollup, writeRollup } from './book.ts';
import { addParticipant, ticksOf } from './clock.ts';
import { codes } from './codes.ts';
import { limits } from './limits.ts';
import { checkPayment, move } from './money.ts';
import { entering, forcing } from './rows/money.ts';

/** The ticks that the first message after `taken` has waited; none if there is no such message. */
export function waitOf(state: StateReader, { messages: count, since }: Rollup, taken: bigint, tick: bigint) {
  const next = taken < count ? messages.read(state, taken + 1n) : null;
  if (next === null) return 0n;
  return tick - (next.tick > since ? next.tick : since);
}

/** How many messages a batch must take, and at most as many as fit into it. */
export function overdueAfter(state: StateReader, rollup: Rollup, taken: bigint, tick: bigint): bigint {
  let count = 0n;
  while (count < limits.steps && waitOf(state, rollup, taken + count, tick) > limits.forceTicks) count++;
  return count;
}

export const enter = defineOperation(entering, {
  event: variant(40, 'entered', [
    ['message', u64],
    ['account', u32],
    ['asset', u16],
    ['amount', u128],
  ]),
  check(state, { account, asset, amount }) {
    const fault = firstBroken<Code>([
      [codes.E_BATCH, isOpen(state)],
      [codes.E_AMOUNT, amount > 0n],
    ]);
    return fault === codes.OK ? checkPayment(state, account, asset, amount) : fault;
  },
  execute(state, { account, asset, amount }) {
    move(state, account, asset, -amount);
    const { scheme, key } = readAccount(state, account);
    const rollup = add(state, account, { kind: 'enter', account, scheme, key, asset, amount });
    writeRollup(state, { ...rollup, escrow: withMore(rollup.escrow, asset, amount) });
    return { message: rollup.messages, account, asset, amount };
  },
});

export const force = defineOperation(forcing, {
  event: variant(41, 'handedIn', [['message', u64]]),
  check: (state, { transaction }) =>
    firstBroken<Code>([
      [codes.E_BATCH, isOpen(state)],
      [codes.E_TERM, transaction.length <= limits.messageDigits],
    ]),
  execute(state, { account, transaction }) {
    const rollup = add(state, account, { kind: 'whole', transaction });
    writeRollup(state, rollup);
    return { message: rollup.messages };
  },
});

function isOpen(state: StateReader): boolean {
  return readRollup(state)?.isClosed === false;
}

/** The rollup with one message more, which the caller writes. */
function add(state: StateView, sender: number, message: InboxMessage): Rollup {
  const rollup = getRollup(state);
  const count = rollup.messages + 1n;
  messages.write(state, count, { tick: ticksOf(state), message });
  addParticipant(state, sender);
  return { ...rollup, messages: count };
}
