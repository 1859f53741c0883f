/**
 * Random disputes: one side is honest, and the other one does what is drawn. The honest side's rows are
 * ordered at once, except for as many ticks as its clock allows.
 */
import * as fc from 'fast-check';
import { digestText } from '../../../core/kernel/crypto/hash.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { readRollup } from '../model/bridge/book.ts';
import { defend, type LedgerView, watch } from '../model/play/actors.ts';
import { type Actor, nextBatch, replayBatch } from '../model/play/runs.ts';
import { alice, bob, Rollup, sequencer, watcher } from './rollup.ts';

/** What a liar does instead of what his program says. */
const habits = ['believes', 'believes', 'believes', 'invents', 'tells the truth', 'waits'] as const;

export const drawnDispute = fc.record({
  liar: fc.constantFrom('sequencer', 'sequencer', 'sequencer', 'watcher'),
  type: fc.constantFrom('rollup', 'validium'),
  size: fc.integer({ min: 1, max: 24 }),
  /** Where payments without a signature stand. */
  forged: fc.array(fc.integer({ min: 0, max: 23 }), { maxLength: 3 }),
  inventsRoot: fc.boolean(),
  hidesData: fc.boolean(),
  habits: fc.array(fc.constantFrom(...habits), { minLength: 1, maxLength: 12 }),
  /** Ticks in which the honest side is too late. */
  pauses: fc.uniqueArray(fc.integer({ min: 0, max: 30 }), { maxLength: 9 }),
  /** Another watcher, who lies with the sequencer or against it. */
  hasHelper: fc.boolean(),
});

export type Drawn = typeof drawnDispute extends fc.Arbitrary<infer T> ? Frozen<T> : never;
type Frozen<T> = { readonly [K in keyof T]: T[K] extends (infer E)[] ? readonly E[] : T[K] };

export interface Ended {
  readonly isFalse: boolean;
  /** The batch was final in spite of everything. */
  readonly isFinal: boolean;
  /** What the honest side has more than before, in USD. */
  readonly gain: number;
  readonly disputes: number;
}

export function playDispute(drawn: Drawn, judge = 'current'): Ended {
  const { size, forged, type, habits: list } = drawn;
  const isLiar = drawn.liar === 'sequencer';
  const rollup = new Rollup({ type, isLiar, judge });
  const [current, outdated] = rollup.localLedger.programs;
  const entries = Array.from({ length: size }, (_, at) =>
    forged.includes(at) ? rollup.pay(alice, sequencer, '100', sequencer) : rollup.pay(alice, bob, '1'),
  );
  const honest = isLiar ? watcher : sequencer;
  const before = rollup.usdOf(honest);
  const { row, run } = nextBatch(rollup.poster, rollup.localLedger.view.ledger, entries);
  const truth = replayBatch({ account: watcher, program: current, runs: [] }, run);
  const claimed = isLiar && drawn.inventsRoot ? digestText('invented') : String(row['root']);
  rollup.ok({ ...row, root: claimed });
  const isHidden = isLiar && type === 'validium' && drawn.hidesData;
  const poster: Actor = { ...rollup.poster, runs: [run], hidesData: isHidden };
  const other = isLiar ? truth : replayBatch({ account: watcher, program: outdated, runs: [] }, run);
  const doubter = isHidden ? { ...other, runs: [] } : other;
  const helper =
    drawn.hasHelper && isLiar ? replayBatch({ account: bob, program: outdated, runs: [] }, run) : null;
  const sides = [(view: LedgerView) => watch(doubter, view), (view: LedgerView) => defend(poster, view)];
  const [fair, lying] = (isLiar ? sides : sides.toReversed()) as [Mover, Mover];
  const lies = (tick: number, mover: Mover, view: LedgerView) =>
    changed(list[tick % list.length], mover(view), { ...truth, account: sequencer }, view);
  // If the honest side is refused, it lets the other one move.
  let isRefused = false;
  for (let tick = 0; rollup.pending() && tick < 200; tick++) {
    const { view } = rollup.localLedger;
    const own: OperationRow | null = isRefused || drawn.pauses.includes(tick) ? null : fair(view);
    const next: OperationRow | null =
      own ?? lies(tick, lying, view) ?? (helper && lies(tick + 1, (seen) => watch(helper, seen), view));
    const code: string = next === null ? 'OK' : rollup.send(next);
    if (next === null || code !== 'OK') rollup.wait(1);
    isRefused = own !== null && code !== 'OK';
  }
  const rest = isLiar ? watch({ ...doubter, runs: truth.runs }, rollup.localLedger.view) : null;
  if (rest !== null) rollup.send(rest);
  return {
    isFalse: claimed !== truth.runs[0]?.states.at(-1)?.hash,
    isFinal: readRollup(createTrieView(rollup.localLedger.view.ledger))?.root === claimed,
    gain: Math.round(rollup.usdOf(honest) - before),
    disputes: rollup.localLedger.rows.filter(
      ({ row: { kind }, code }) => kind === 'challenge' && code === 'OK',
    ).length,
  };
}

type Mover = (view: LedgerView) => OperationRow | null;

function changed(
  habit: Drawn['habits'][number] | undefined,
  row: OperationRow | null,
  truth: Actor,
  view: LedgerView,
): OperationRow | null {
  if (row === null || habit === 'believes') return row;
  if (habit === 'waits') return null;
  if (row.kind === 'halve')
    return habit === 'invents' ? { ...row, root: digestText(`${row['root']}`) } : defend(truth, view);
  if (row.kind === 'answer') return { ...row, answer: row['answer'] === 'right' ? 'wrong' : 'right' };
  return row.kind === 'prove' && habit === 'invents' ? { ...row, proof: '00' } : row;
}
