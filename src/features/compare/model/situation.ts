/** Which protocols fit what somebody needs of a ledger. */
import type { MeasuredScript, ProtocolTableRow } from './rows.ts';

export const faultKinds = ['crash', 'lie'] as const;
export const cutWishes = ['wait', 'serve'] as const;

export interface Situation {
  /** What a faulty replica may do. */
  readonly faults: (typeof faultKinds)[number];
  /** `wait`: an answer must become final. `serve`: both sides of a cut must go on. */
  readonly cut: (typeof cutWishes)[number];
}

export type UnmetNeed = 'log' | 'liars' | 'undoes' | 'waits';

/** By the id of the protocol: its run without a fault. */
export type FaultFreeRuns = Readonly<Record<string, MeasuredScript | undefined>>;

/** Null if it fits. By the CAP theorem, a protocol whose answers are final at once must wait in a cut. */
export function findMisfit(
  { isLog, survives, final }: ProtocolTableRow,
  { faults, cut }: Situation,
): UnmetNeed | null {
  if (!isLog) return 'log';
  if (cut === 'serve' && final === 'at once') return 'waits';
  if (faults === 'lie' && survives === 'crash') return 'liars';
  return cut === 'wait' && final === 'never' ? 'undoes' : null;
}

/** The rows whose measures compete. A run without a fault says nothing of who serves best in a cut. */
export function competingRows(
  rows: readonly ProtocolTableRow[],
  situation: Situation,
): readonly ProtocolTableRow[] {
  return situation.cut === 'wait' ? rows.filter((row) => findMisfit(row, situation) === null) : [];
}

/** The rows that share the lowest value. */
export function findBestRows(
  rows: readonly ProtocolTableRow[],
  calm: FaultFreeRuns,
  name: keyof MeasuredScript['measures'],
): readonly ProtocolTableRow[] {
  const measure = ({ id }: ProtocolTableRow) => calm[id]?.measures[name].value ?? Number.NaN;
  const min = Math.min(...rows.map(measure).filter(Number.isFinite));
  return rows.filter((row) => measure(row) === min);
}
