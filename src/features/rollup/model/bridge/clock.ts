/**
 * The clock of a rollup. The ledger has no real time, and anybody can send rows from many accounts. So only
 * the operator of the main ledger makes time pass, with the row `tick`. Files without such a row still need a
 * clock. Until the first one, a tick is an accepted row of an account that has no part in the rollup.
 */
import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { bool, u32, u64 } from '../../../../core/ledger/bytes/encoding.ts';
import { defineOperation } from '../../../../core/ledger/operation.ts';
import { defineRecords, type Records, type StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { codes } from './codes.ts';
import { ticking } from './rows/batches.ts';

const clock: Records<null, bigint> = defineRecords(() => '0a06', u64);
const participants: Records<number, boolean> = defineRecords((account) => `0a07${u32.write(account)}`, bool);
const operatorKeepsTime: Records<null, boolean> = defineRecords(() => '0a08', bool);

/** The ticks that have passed. Batches, messages and moves are dated with it. */
export const ticksOf = (state: StateReader): bigint => clock.read(state, null) ?? 0n;

/** The tick that runs now. Deadlines are compared with it. */
export const currentTick = (state: StateReader): bigint => ticksOf(state) + 1n;

export const startClock = (state: StateView): void => clock.write(state, null, 0n);

export const advanceClock = defineOperation(ticking, {
  event: variant(47, 'ticked', [['ticks', u64]]),
  check: (state) => (clock.read(state, null) === null ? codes.E_BATCH : codes.OK),
  execute(state) {
    const ticks = currentTick(state);
    clock.write(state, null, ticks);
    operatorKeepsTime.write(state, null, true);
    return { ticks };
  },
});

/** From now on, this account is no outsider. */
export const addParticipant = (state: StateView, account: number): void =>
  participants.write(state, account, true);

export function countOutsiderRow(state: StateView, sender: number): void {
  const ticks = clock.read(state, null);
  if (ticks === null || operatorKeepsTime.read(state, null) !== null) return;
  if (participants.read(state, sender) === null) clock.write(state, null, ticks + 1n);
}
