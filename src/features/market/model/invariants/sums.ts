/**
 * Invariants of each state by itself: amounts that can exist, as many contracts sold as bought, and one
 * settlement for each option that expired.
 */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import { momentText } from '../../../../core/kernel/application-time.ts';
import { createFold } from '../../../../core/ledger/audit/fold.ts';
import type { RawKind } from '../../../../core/ledger/audit/raw-state.ts';
import { type Breach, breach, type Check, dollars, firstOf, seriesName } from './breach.ts';
import type { MarketRecord } from './raw-records.ts';
import { changesBetween } from './records.ts';

/**
 * Sums over the positions, series and settlements of one state. The tally moves from state to state and
 * counts only the records that differ, so a slot costs the same however many options there have been.
 */
class RunningTotals {
  private state: Snapshot;
  private readonly sums = new Map<string, bigint>();
  /** By time of expiry: the codes of the series that any state had. */
  private readonly series = new Map<bigint, Set<number>>();

  /** @param start a state without options */
  constructor(start: Snapshot) {
    this.state = start;
  }

  sumOf(name: Name, of: number | bigint): bigint {
    return this.sums.get(`${name} ${of}`) ?? 0n;
  }

  seriesOf(time: bigint): readonly number[] {
    return [...(this.series.get(time) ?? [])].filter((code) => this.sumOf('expiry', code) === time);
  }

  /** Returns the times of expiry whose sums may have changed. */
  moveTo(state: Snapshot): ReadonlySet<bigint> {
    const changes = state === this.state ? [] : [...changesBetween(this.state, state).values()];
    this.state = state;
    for (const { before, after } of changes) {
      if (before) this.count(before, -1n);
      if (after) this.count(after, 1n);
    }
    const records = changes.flatMap(({ before, after }) => [before ?? [], after ?? []].flat());
    return new Set(records.flatMap((record) => this.timesOf(record)));
  }

  private count({ positions = [], series, expiry, claim }: MarketRecord, sign: 1n | -1n): void {
    for (const { series: code, quantity } of positions) {
      this.add('sum', code, sign * quantity);
      this.add('long', code, quantity > 0n ? sign * quantity : 0n);
    }
    if (series) {
      this.add('open', series.code, sign * series.open);
      this.add('expiry', series.code, sign * series.expiry);
      this.series.set(series.expiry, (this.series.get(series.expiry) ?? new Set()).add(series.code));
    }
    if (expiry)
      for (const name of ['price', 'left', 'owed'] as const) this.add(name, expiry.time, sign * expiry[name]);
    if (claim) this.add('claimed', claim.time, sign * claim.amount);
  }

  private add(name: Name, of: number | bigint, amount: bigint): void {
    this.sums.set(`${name} ${of}`, this.sumOf(name, of) + amount);
  }

  private timesOf({ positions = [], series, expiry, claim }: MarketRecord): readonly bigint[] {
    const held = positions.map(({ series: code }) => this.sumOf('expiry', code));
    return [...held, ...[series?.expiry, expiry?.time, claim?.time].filter((time) => time !== undefined)];
  }
}

/** Every stored amount is below 2^96, and only a debt is below zero. Accounts and custody store no zeros. */
export function createRangeCheck(kinds: readonly RawKind[]): Check {
  const faultOf = createFold<Breach | null>(kinds, null, checkAmounts, (first) => first);
  return ({ after }) => faultOf(after);
}

function checkAmounts({ name, amounts, account, debt = 0n }: MarketRecord): Breach | null {
  const min = account || name === 'custody' ? 1n : -debt;
  const off = amounts.find(({ amount }) => amount < min || amount >= 1n << 96n);
  return off ? breach('range', { who: name, ...off }) : null;
}

/**
 * They remember the breaches of the last state and judge only options about which something changed since.
 */
export function createSumChecks(genesis: Snapshot): Readonly<Record<'positions' | 'settlement', Check>> {
  const tally = new RunningTotals(genesis);
  const [positions, settlement] = [new Breaches(), new Breaches()];
  const checkOf =
    (faults: Breaches): Check =>
    ({ after }) => {
      for (const time of tally.moveTo(after)) {
        const ofSeries = firstOf(tally.seriesOf(time), (code) => checkPosition(code, tally));
        positions.note(time, ofSeries);
        settlement.note(time, checkSettlement(time, tally));
      }
      return faults.first();
    };
  return { positions: checkOf(positions), settlement: checkOf(settlement) };
}

/** The breaches of one state, by the time at which the options expire. */
class Breaches {
  private readonly found = new Map<bigint, Breach>();

  note(time: bigint, fault: Breach | null): void {
    if (fault === null) this.found.delete(time);
    else this.found.set(time, fault);
  }

  first(): Breach | null {
    const [first] = [...this.found].sort(([a], [b]) => Number(a - b));
    return first?.[1] ?? null;
  }
}

/** While a series is settled, sellers and holders leave it one after the other. */
function checkPosition(code: number, tally: RunningTotals): Breach | null {
  const [sum, bought, counted] = [
    tally.sumOf('sum', code),
    tally.sumOf('long', code),
    tally.sumOf('open', code),
  ];
  const series = seriesName(code);
  if (sum !== 0n && tally.sumOf('price', tally.sumOf('expiry', code)) === 0n)
    return breach('sides', { series, bought, sold: bought - sum });
  return bought === counted ? null : breach('open-contracts', { series, bought, counted });
}

function checkSettlement(time: bigint, tally: RunningTotals): Breach | null {
  const held = tally
    .seriesOf(time)
    .reduce((sum, code) => sum + 2n * tally.sumOf('long', code) - tally.sumOf('sum', code), 0n);
  const [left, owed, claimed] = [
    tally.sumOf('left', time),
    tally.sumOf('owed', time),
    tally.sumOf('claimed', time),
  ];
  const at = momentText(time);
  if (held !== left) return breach('to-settle', { at, left, held });
  return owed === claimed ? null : breach('claims', { at, owed: dollars(owed), claimed: dollars(claimed) });
}

/**
 * 'long' are all contracts bought of a series, 'sum' those bought minus those sold. The others are fields of
 * a series, by its code, or of a settlement, by its time.
 */
type Name = 'long' | 'sum' | 'open' | 'expiry' | 'price' | 'left' | 'owed' | 'claimed';
