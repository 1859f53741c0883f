/** A rollup for tests: a sequencer, a watcher and two users, who brought 1,000 USD each into it. */
import { expect } from 'vitest';
import type { Snapshot } from '../../../core/kernel/application.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { createConservationCheck } from '../../../core/ledger/audit/conservation.ts';
import { paymentRules } from '../../../core/ledger/ledger-rules.ts';
import { balanceOf, readAccount } from '../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { audit } from '../model/audit.ts';
import { readRollup } from '../model/bridge/book.ts';
import type { BatchEntry } from '../model/execution/payload.ts';
import { defend, type LedgerView, nextRow, watch } from '../model/play/actors.ts';
import { createLocalLedger, type LocalLedger } from '../model/play/local-ledger.ts';
import { tickRow } from '../model/play/people.ts';
import { type Actor, nextBatch, replayBatch, traceOf } from '../model/play/runs.ts';

export const [sequencer, watcher, alice, bob, passer] = [500, 600, 1, 2, 9];

const usd = { [sequencer]: 50_000n, [watcher]: 2_000n, [alice]: 1_500n, [bob]: 1_500n, [passer]: 9n };
export const opening = Object.entries({ ...usd, 101: 1n, 102: 1n, 103: 1n, 701: 1n, 702: 1n, 703: 1n }).map(
  ([account, amount]) => ({ account: Number(account), usd: amount }),
);

export class Rollup {
  readonly localLedger: LocalLedger;
  private readonly lost = createConservationCheck(audit.records);
  poster: Actor;
  other: Actor;
  private readonly tick: OperationRow;

  constructor({
    type = 'rollup',
    judge = 'current',
    isLiar = false,
    clock = 'operator',
    before = paymentRules,
  } = {}) {
    this.localLedger = createLocalLedger(createSimulated(7), opening, undefined, before);
    const [current, outdated] = this.localLedger.programs;
    this.poster = { account: sequencer, program: isLiar ? outdated : current, runs: [] };
    this.other = { account: watcher, program: current, runs: [] };
    this.ok({ kind: 'rollup', sequencer, type, judge });
    const transfer = { kind: 'transfer', account: passer, to: bob, asset: 'USD', amount: '0.01' };
    this.tick = clock === 'operator' ? tickRow : transfer;
    if (clock === 'operator') this.ok(tickRow);
    for (const account of [alice, bob]) this.ok({ kind: 'enter', account, asset: 'USD', amount: '1000' });
  }

  /** Sends a row, and returns the name of the result with what was missing. Money is conserved. */
  send(row: OperationRow | null): string {
    if (row === null) return 'no row';
    const code = this.localLedger.send(row);
    const missing = this.localLedger.rows.at(-1)?.missing;
    // Snapshots are opaque, and the local ledger has the tree behind them.
    expect(this.lost(this.localLedger.view.ledger as unknown as Snapshot)).toBeNull();
    return missing === undefined ? code : `${code}: ${missing}`;
  }

  ok(row: OperationRow | null): void {
    expect(this.send(row)).toBe('OK');
  }

  /** The operator sends ticks, or an outsider uses the ledger. */
  wait(ticks: number): void {
    for (let tick = 0; tick < ticks; tick++) this.ok(this.tick);
  }

  pay(account: number, to: number, amount: string, signer = account): BatchEntry {
    return this.localLedger.sign({ kind: 'transfer', account, to, asset: 'USD', amount, signer });
  }

  /** Posts a batch. Both sides execute it, unless nobody sees its data. */
  post(entries: readonly BatchEntry[], { isHidden = false, showsRoots = false } = {}): number {
    const { row, run } = nextBatch(this.poster, this.localLedger.view.ledger, entries);
    this.ok(showsRoots ? { ...row, trace: traceOf(run) } : row);
    this.poster = { ...this.poster, runs: [...this.poster.runs, run], hidesData: isHidden };
    if (!isHidden) this.other = replayBatch(this.other, run);
    return Number(run.batch);
  }

  /** Both sides move until nobody has anything to do, or only time has to pass. */
  settle(ticks = 60): void {
    for (let tick = 0; tick < ticks; tick++) {
      const moves = [
        (view: LedgerView) => watch(this.other, view),
        (view: LedgerView) => defend(this.poster, view),
      ];
      const row = nextRow(this.localLedger, moves);
      if (row === null) this.wait(1);
      else this.send(row);
    }
  }

  /** True while a batch waits for its end. */
  pending(): boolean {
    return (readRollup(createTrieView(this.localLedger.view.ledger))?.pending.length ?? 0) > 0;
  }

  /** In whole USD, on the main ledger. */
  usdOf(account: number): number {
    return Number(balanceOf(readAccount(createTrieView(this.localLedger.view.ledger), account), 1)) / 1e6;
  }
}
