/** What a comparison knows of one protocol under one script. */
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { Contender, MissingFeature } from './contenders.ts';
import type { RunReplay, TimeSpan } from './replay.ts';
import type { CompareScript } from './script.ts';

export const measureNames = ['latency', 'messages', 'bytes', 'signatures', 'standstill'] as const;

export type MeasureName = (typeof measureNames)[number];

export interface Measurement {
  /** Times are in microseconds. Null: the run does not tell. */
  readonly value: number | null;
  /** The moment of the run that shows it, in events. */
  readonly cursor: number;
}

export interface RunMeasurements {
  readonly measures: Readonly<Record<MeasureName, Measurement>>;
  /** The median latency. With a fault, the measure `latency` is that of the slowest payment. */
  readonly median: TimeUs | null;
  /** The different values or blocks that were proposed. */
  readonly proposals: number;
  /** Every replica proposes, so `proposals` counts rounds. */
  readonly inRounds: boolean;
  /** The most bytes that one replica has sent to another one. */
  readonly busiestLink: number;
  /** From the request to the answer of the payment whose latency counts. Without one, the whole run. */
  readonly span: TimeSpan;
  /** From the start of the script, like all times of a result. */
  readonly answers: readonly TimeUs[];
  readonly duration: TimeUs;
}

/** `Formulas` of the pack at one size. */
export interface OnPaper {
  readonly formula: string;
  readonly messages: number;
  readonly besides: string | undefined;
  /** With those of the request and of the reply. */
  readonly delays: number | string;
  readonly source: string;
  readonly caveat: string | undefined;
  readonly leaderChange: string | undefined;
}

/**
 * Where a protocol does not get the same as the others. `otherwise` is the latency of a run without that
 * difference: null if that run has no answer, and absent if there is no such run.
 */
export type SettingDifference = (
  | { readonly kind: 'timer'; readonly name: string; readonly ms: number }
  | { readonly kind: 'rotation' }
  | { readonly kind: 'batch'; readonly isSequential: boolean }
  | { readonly kind: 'chance' }
) & { readonly otherwise?: TimeUs | null };

export interface ComparedRun extends RunMeasurements {
  readonly protocol: Contender;
  readonly script: CompareScript;
  readonly ending: 'answered' | 'unanswered' | 'too-long' | 'broken';
  /** The replica that the fault strikes: the one that proposes the first payment if nothing goes wrong. */
  readonly victim: ReplicaId;
  /** The script has a liar, but it sent no two proposals for one slot. */
  readonly lacksLie: boolean;
  /** The slowest of the same payments without the fault. Null without a fault, or without an answer. */
  readonly baseline: TimeUs | null;
  readonly differences: readonly SettingDifference[];
  readonly paper: OnPaper | null;
  readonly remark: string | undefined;
  /** The session file that plays the run. */
  readonly session: unknown;
  /** Only if it was asked for. */
  readonly replay: RunReplay | null;
}

export interface NoRun {
  readonly protocol: Contender;
  readonly script: CompareScript;
  readonly lacks: MissingFeature;
}

export type CompareResult = ComparedRun | NoRun;

export function isRun(result: CompareResult): result is ComparedRun {
  return !('lacks' in result);
}

/** Whether its measures count in the race. A run that was spared the lie does not. */
export function competes({ ending, lacksLie }: ComparedRun): boolean {
  return ending === 'answered' && !lacksLie;
}

/** The competing runs that share the lowest value. */
export function runsWithLowest(results: readonly CompareResult[], name: MeasureName): readonly ComparedRun[] {
  const runs = results.filter(isRun).filter(competes);
  const min = Math.min(...runs.map(({ measures }) => measures[name].value ?? Number.POSITIVE_INFINITY));
  return runs.filter(({ measures }) => measures[name].value === min);
}

/** The run with the latency that it has if its short timer lasts as long as the others. */
export function withEqualTimers(run: ComparedRun): ComparedRun {
  const value = run.differences.find(({ kind }) => kind === 'timer')?.otherwise;
  if (value === undefined) return run;
  return { ...run, measures: { ...run.measures, latency: { ...run.measures.latency, value } } };
}
