/**
 * Greedy sides: they post roots that promise any amount, and send any number of cheap or refused rows before
 * a deadline. The referee sees only rows and receipts. It counts the money and the time itself.
 */
import * as fc from 'fast-check';
import { amountEnd } from '../../../core/kernel/amount.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { credit } from '../../../core/ledger/payments.ts';
import { readAccount, writeAccount } from '../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { emptyTrie, type Trie } from '../../../core/ledger/trie/trie.ts';
import { readRollup } from '../model/bridge/book.ts';
import { withdrawals } from '../model/execution/program.ts';
import type { SentRow } from '../model/play/local-ledger.ts';
import { nextBatch } from '../model/play/runs.ts';
import { claimOf, escapeOf } from '../model/play/worth.ts';
import { alice, bob, passer, Rollup, sequencer, watcher } from './rollup.ts';

const cent = { asset: 'USD', amount: '0.01' };

/** Rows that cost their sender next to nothing. */
export const fillers = {
  'refused finalise': (account) => ({ kind: 'finalise', account, batch: 999 }),
  'refused transfer': () => ({ kind: 'transfer', account: passer, to: passer, ...cent }),
  'forged transfer': (signer) => ({ kind: 'transfer', account: passer, to: bob, signer, ...cent }),
  transfer: (account) => ({ kind: 'transfer', account, to: passer, ...cent }),
  enter: (account) => ({ kind: 'enter', account, ...cent }),
  force: (account) => ({ kind: 'force', account, transaction: '00' }),
} satisfies Record<string, (account: number) => OperationRow>;

/** The same from an account that a side owns in secret. */
export const puppetRows = {
  'transfer of a puppet': () => ({ kind: 'transfer', account: passer, to: bob, ...cent }),
  'transfer of another puppet': () => ({ kind: 'transfer', account: 101, to: 102, ...cent }),
} satisfies Record<string, () => OperationRow>;

const acts = `batch finalise finalise finalise challenge halve answer resolve resolve claim claim claim escape
  refund`.split(/\s+/);
/** In the smallest unit. Alice and Bob have paid in 2,000 USD. */
const amounts = [1n, 2_000_000_000n, 2_000_000_001n, (1n << 96n) - 1n, (1n << 128n) - 1n];

export const drawnGreed = fc.record({
  type: fc.constantFrom('rollup', 'rollup', 'validium', 'simulated-validity'),
  clock: fc.constantFrom('operator', 'operator', 'outsiders'),
  /** What each false root promises to each account. Asset 999 does not exist. */
  promised: fc.tuple(fc.constantFrom(1, 1, 1, 2, 999), fc.constantFrom(...amounts)),
  /** How the first batch begins. */
  first: fc.constantFrom('batch', 'batch', 'batch challenge', 'batch challenge halve', 'refund'),
  moves: fc.array(
    fc.record({
      /** Without a filler, time passes. */
      filler: fc.option(fc.constantFrom(...Object.values({ ...fillers, ...puppetRows })), { freq: 2 }),
      count: fc.constantFrom(0, 1, 6, 10, 11, 12, 19, 20, 20, 23),
      act: fc.constantFrom(...acts),
      account: fc.constantFrom(sequencer, sequencer, watcher, alice),
    }),
    { minLength: 4, maxLength: 10, size: 'max' },
  ),
});

export type Greed = typeof drawnGreed extends fc.Arbitrary<infer T> ? T : never;

/** A state in which every side owns an amount, and has withdrawn as much. */
export function promising(asset: number, amount: bigint): Trie {
  const view = createTrieView(emptyTrie);
  for (const account of [sequencer, watcher, alice]) {
    withdrawals.write(view, account, [[asset, amount]]);
    if (amount < amountEnd) writeAccount(view, account, credit(readAccount(view, account), asset, amount));
  }
  return view.trie();
}

export function playGreed({ type, clock, promised, first, moves }: Greed): Rollup {
  const rollup = new Rollup({ type, clock });
  const state = promising(...promised);
  // The watcher takes part from the start, as Alice and Bob do.
  rollup.ok(fillers.enter(watcher));
  for (const act of first.split(' ')) rollup.send(rowOf(act, sequencer, rollup, state));
  for (const { filler, count, act, account } of moves) {
    if (filler === null) rollup.wait(count);
    else for (let sent = 0; sent < count; sent++) rollup.send(filler(account));
    rollup.send(rowOf(act, account, rollup, state));
  }
  return rollup;
}

function rowOf(kind: string, account: number, { localLedger, poster }: Rollup, state: Trie): OperationRow {
  const batch = Number(readRollup(createTrieView(localLedger.view.ledger))?.pending[0] ?? 1n);
  const entry = { kind: 'whole', transaction: '' } as const;
  switch (kind) {
    case 'batch':
      return { ...nextBatch(poster, localLedger.view.ledger, [entry, entry]).row, account, root: state.hash };
    case 'challenge':
      return { kind, account: watcher, batch, about: 'root' };
    case 'halve':
      return { kind, account: sequencer, batch, challenger: watcher, root: state.hash };
    case 'answer':
      return { kind, account: watcher, batch, answer: 'wrong' };
    case 'resolve':
      return { kind, account, batch, challenger: watcher };
    case 'claim':
      return claimOf(state, account);
    case 'escape':
      return escapeOf(state, account);
    case 'refund':
      return { kind, account, message: 1 };
    default:
      return { kind, account, batch };
  }
}

interface Event {
  readonly batch?: bigint;
  readonly isFinal?: boolean;
  readonly won?: bigint;
  readonly amount?: bigint;
  readonly amounts?: readonly (readonly [asset: number, amount: bigint])[];
}

/** The promises that these rows broke. Only ticks are time. Without any, the rows of outsiders are. */
export function brokenBy(rows: readonly SentRow[]): readonly string[] {
  const broken = new Set<string>();
  const started = new Map<string, number>();
  const hasTicks = rows.some(({ row }) => row.kind === 'tick');
  let [time, balance] = [0, 0n];
  const needs = (ticks: number, start: string) => {
    if (time - (started.get(start) ?? 0) < ticks) broken.add(`too early after ${start.split(' ')[0]}`);
  };
  for (const { row, code, event } of rows) {
    const { batch = row['batch'], isFinal, won, amount = 0n, amounts: paid = [] } = (event ?? {}) as Event;
    if (code === 'E_LATE' && row.kind === 'challenge') needs(20, `batch ${batch}`);
    else if (code === 'E_LATE' || (row.kind === 'resolve' && won)) needs(11, `challenge ${batch}`);
    if (code !== 'OK') continue;
    if (hasTicks ? row.kind === 'tick' : [passer, 101].includes(Number(row['account']))) time++;
    if (row.kind === 'batch' || row.kind === 'challenge') started.set(`${row.kind} ${batch}`, time);
    if (isFinal) needs(20, `batch ${batch}`);
    if (row.kind === 'escape') needs(23, 'start');
    if (row.kind === 'enter') balance += amount;
    for (const [asset, part] of paid) {
      balance -= part;
      if (asset !== 1 || balance < 0n) broken.add('paid too much');
    }
  }
  return [...broken];
}
