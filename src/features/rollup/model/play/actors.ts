/**
 * Who takes part in a rollup, as pure functions: from what an actor knows and what the main ledger says
 * follows the next row that it sends, or none. An actor believes its own program. So a liar is an actor with
 * another program, and the judge's program decides who was right.
 */
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import { entries as recordsOf, type Trie } from '../../../../core/ledger/trie/trie.ts';
import { endOf } from '../bridge/batches.ts';
import { batches, disputes, goesOn, readRollup } from '../bridge/book.ts';
import { isToHalve, lateBy, middleOf, turnOf } from '../bridge/disputes.ts';
import { limits } from '../bridge/limits.ts';
import { payloadCodec } from '../execution/payload.ts';
import { type Actor, proofOf, wrongStepOf } from './runs.ts';

/** The main ledger, and the tick that runs on the clock of its rollup. */
export interface LedgerView {
  readonly ledger: Trie;
  readonly tick: bigint;
}

/**
 * Actors take turns, so that one whose row is refused does not hold up the others. A refusal is no tick. So
 * after one for each actor, all wait for time to pass.
 */
export function nextRow(
  { view, rows }: { readonly view: LedgerView; readonly rows: readonly { readonly code: string }[] },
  moves: readonly ((view: LedgerView) => OperationRow | null)[],
): OperationRow | null {
  if (rows.slice(-moves.length).every(({ code }) => code !== 'OK')) return null;
  const first = rows.length % moves.length;
  for (const move of [...moves.slice(first), ...moves.slice(0, first)]) {
    const row = move(view);
    if (row !== null) return row;
  }
  return null;
}

/** What the sequencer does about its batches: it defends them, and ends them in time. */
export function defend(self: Actor, view: LedgerView): OperationRow | null {
  const account = self.account;
  for (const { batch, challenger, dispute } of listDisputes(view)) {
    const run = self.runs.find((known) => known.batch === batch);
    const about = { account, batch: Number(batch & 0xffff_ffffn), challenger };
    if (turnOf(dispute) === 'challenger') {
      if (lateBy(dispute, view.tick) > 0n) return { kind: 'resolve', ...about };
    } else if (run !== undefined && dispute.about.kind === 'root') {
      const root = run.states[placeOf(middleOf(dispute.about))]?.hash ?? '';
      if (isToHalve(dispute)) return { kind: 'halve', ...about, root };
      return { kind: 'prove', ...about, proof: proofOf(self, run, placeOf(dispute.about.low)) };
    } else if (run !== undefined && !self.hidesData) {
      return { kind: 'prove', ...about, proof: payloadCodec.write(run.entries) };
    }
  }
  return finaliseIfDue(account, view);
}

/**
 * What a watcher does about the first batch that its own program contradicts, or whose data it cannot see.
 * Those after it fall with it.
 */
export function watch(self: Actor, view: LedgerView): OperationRow | null {
  const [state, account] = [createTrieView(view.ledger), self.account];
  const runFor = (number: bigint) => self.runs.find(({ batch }) => batch === number);
  const doubted = readRollup(state)?.pending.find(
    (number) => runFor(number)?.states.at(-1)?.hash !== batches.read(state, number)?.root,
  );
  if (doubted === undefined) return reclaimBond(account, view);
  const [run, dispute] = [runFor(doubted), disputes.read(state, [doubted, account])];
  const about = { account, batch: Number(doubted & 0xffff_ffffn) };
  const mayDoubt = dispute === null || (dispute.about.kind === 'shown' && run !== undefined);
  if (mayDoubt) {
    const { tick, traceRoot } = batches.get(state, doubted);
    const isLate = view.tick - tick > limits.challengeTicks;
    if (run?.claimed !== undefined && traceRoot !== null && !isLate)
      return { kind: 'refute', ...about, proof: wrongStepOf(self, run, run.claimed) };
    return isLate ? null : { kind: 'challenge', ...about, about: run === undefined ? 'data' : 'root' };
  }
  if (!goesOn(dispute)) return null;
  if (turnOf(dispute) === 'sequencer' && lateBy(dispute, view.tick) > 0n)
    return { kind: 'resolve', ...about, challenger: account };
  if (run === undefined || dispute.about.kind !== 'root') return null;
  const { middle, high, low } = dispute.about;
  if (middle !== null) {
    const isRight = run.states[placeOf(middleOf(dispute.about))]?.hash === middle;
    return { kind: 'answer', ...about, answer: isRight ? 'right' : 'wrong' };
  }
  if (high - low > 1n) return null;
  return { kind: 'prove', ...about, challenger: account, proof: proofOf(self, run, placeOf(low)) };
}

/** Asks for the end of the first batch when its time is over. */
function finaliseIfDue(account: number, { ledger, tick }: LedgerView): OperationRow | null {
  const state = createTrieView(ledger);
  const [first] = readRollup(state)?.pending ?? [];
  const batch = first === undefined ? null : batches.read(state, first);
  if (first === undefined || batch === null || batch.disputes > 0 || endOf(batch) > tick) return null;
  return { kind: 'finalise', account, batch: Number(first & 0xffff_ffffn) };
}

/** Asks for the bond behind a dispute about a batch that is gone. */
function reclaimBond(account: number, view: LedgerView): OperationRow | null {
  const pending = readRollup(createTrieView(view.ledger))?.pending ?? [];
  const over = listDisputes(view).find(
    (open) => open.challenger === account && !pending.includes(open.batch),
  );
  return over
    ? { kind: 'resolve', account, batch: Number(over.batch & 0xffff_ffffn), challenger: account }
    : null;
}

function listDisputes({ ledger }: LedgerView) {
  return recordsOf(ledger)
    .filter(({ key }) => key.startsWith('0a03'))
    .map(({ key, value }) => ({
      batch: BigInt(`0x${key.slice(4, 20)}`),
      challenger: parseInt(key.slice(20), 16),
      dispute: disputes.decode(value),
    }))
    .filter(({ dispute }) => goesOn(dispute));
}

/** Places in a batch are small. */
function placeOf(place: bigint): number {
  return Number(place & 0xffffn);
}
