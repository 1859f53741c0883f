/** A protocol's options as replicas and verdicts read them. */
import type { ReplicaId, TimeUs } from './ids.ts';

/** The options of a run, with times in microseconds. A protocol reads only those that it knows. */
export interface ProtocolOptions {
  /** The slots from one checkpoint to the next. */
  readonly checkpointInterval: number;
  /** How far slots may run ahead of the stable checkpoint. */
  readonly windowSlots: number;
  /** The first timeout of a waiting request. */
  readonly requestTimeout: TimeUs;
  /** After this time, a client without a result asks all replicas. */
  readonly clientRetry: TimeUs;
  /** Replicas execute a request when it is prepared, before it is committed. */
  readonly tentative: boolean;
  /** Lowers the protocol's quotas to this size. Read it with `quotaOf`. Absent: they keep their sizes. */
  readonly quota?: number;
  /** By replica: its voting weight at the start. Absent: 1 for each. */
  readonly weights?: readonly number[];
  /**
   * The options that only this protocol has, as its manifest declares them. Each has a value; times lose the
   * `Ms` of their name. Absent when the protocol declares none.
   */
  readonly own?: Readonly<Record<string, OwnValue>>;
  /**
   * By name: the timeouts that the scenario gives as a range, or as a list by replica. A replica's own
   * options then hold its shortest time, and those of the verdicts hold the longest time of any replica.
   */
  readonly ranges?: Readonly<Record<string, readonly TimeRange[]>>;
}

/**
 * The size of a quota in this run, such as the number of blocks in one answer. A scenario can lower all
 * quotas, so that a short run fills them.
 */
export function quotaOf({ quota }: Pick<ProtocolOptions, 'quota'>, usual: number): number {
  return Math.min(usual, quota ?? usual);
}

export type OwnValue = number | boolean | string;

/** The shortest and the longest time that a timeout can take. */
export interface TimeRange {
  readonly min: number;
  readonly max: number;
}

/** A timeout in a file, in milliseconds. A list has an entry for each replica, and a short one repeats. */
export type WrittenTime = number | TimeRange | readonly (number | TimeRange)[];

/** The value of an option in a file. */
export type WrittenOption = OwnValue | WrittenTime;

/** An option that only one protocol has: used to check files, build forms and fill in defaults. */
export type OwnOption = { readonly says: string } & (
  | TimeOption
  | CountOption
  | FlagOption
  | ChoiceOption
  | DigitsOption
  | TextOption
);

/** Milliseconds in files, where the name ends in `Ms`; whole microseconds in code. */
export interface TimeOption {
  readonly kind: 'ms';
  /** Its label in the page's Settings. Default: its name. */
  readonly label?: string;
  /** All replicas must have the same value, as for the length of a round. */
  readonly shared?: true;
  /** The protocol reads it with `randomTime`, so a scenario can give it any range. */
  readonly random?: true;
  /** A replica waits this multiple of the time, as with a timeout of 3 Δ. Default: 1. */
  readonly multiple?: number;
  readonly default: number;
  readonly least: number;
  readonly most: number;
}

interface CountOption {
  readonly kind: 'count';
  /** Its label in the page's Settings, where an empty field is the default. Absent: only files set it. */
  readonly label?: string;
  readonly default: number;
  readonly least: number;
  readonly most: number;
  /** Any other value than the default changes a rule of the protocol, such as the size of a quorum. */
  readonly essential?: true;
  /** It counts replicas, so it cannot exceed n, or go with weights or changing members. 0 is its default. */
  readonly threshold?: ThresholdRole;
}

/**
 * What the votes are for: to prepare or lock a value, decide, elect a leader, join in, convince a client, or
 * confirm a checkpoint.
 */
export type ThresholdRole = 'prepare' | 'decide' | 'elect' | 'join' | 'reply' | 'checkpoint';

/** Undefined unless the option sets a threshold. */
export function roleOfOption(option?: OwnOption): ThresholdRole | undefined {
  return option?.kind === 'count' ? option.threshold : undefined;
}

/** The thresholds that a scenario sets. */
export function listSetThresholds(
  declared: OwnOptions = {},
  written: Readonly<Record<string, WrittenOption>> = {},
): readonly { readonly name: string; readonly role: ThresholdRole; readonly value: number }[] {
  return Object.entries(declared).flatMap(([name, option]) => {
    const role = roleOfOption(option);
    return role && written[name] ? { name, role, value: Number(written[name]) } : [];
  });
}

interface FlagOption {
  readonly kind: 'flag';
  /** Its label in the page's Settings. Default: its name. */
  readonly label?: string;
  readonly default: boolean;
  /** The protocol keeps its promises only with the default, so a search for an attack leaves it alone. */
  readonly essential?: true;
}

interface ChoiceOption {
  readonly kind: 'choice';
  readonly default: string;
  readonly choices: readonly string[];
}

/** Digits with commas between them, such as one for each replica. */
interface DigitsOption {
  readonly kind: 'digits';
  readonly default: string;
  readonly below: number;
}

interface TextOption {
  readonly kind: 'text';
  readonly default: string;
  /** A regular expression that the text must match, and the same in words. */
  readonly pattern: string;
  readonly expected: string;
}

/** The options of all protocols that the page's Settings can offer. */
export const SHARED_SETTINGS = {
  checkpointInterval: {
    kind: 'count',
    default: 4,
    least: 1,
    most: 128,
    says: 'K: slots from checkpoint to checkpoint.',
  },
  tentative: { kind: 'flag', default: false, says: 'Execute when prepared, before commit.' },
} as const satisfies OwnOptions;

export type SharedSetting = keyof typeof SHARED_SETTINGS;

/** The settings that only one protocol has, by their name in a scenario file. */
export type OwnOptions = Readonly<Record<string, OwnOption>>;

/** A time that replicas wait. Half of the shortest one is still a whole microsecond. */
export function waitingTime(ms: number, says: string, least = 0.002): OwnOption & TimeOption {
  return { kind: 'ms', default: ms, least, most: 60_000, says };
}

/** The value of every declared option: as written in the file, or its default. `written` has been checked. */
export function ownValues(
  declared: OwnOptions,
  written: Readonly<Record<string, WrittenOption>> = {},
): Readonly<Record<string, OwnValue>> {
  return Object.fromEntries(
    Object.entries(declared).map(([name, option]) => {
      const value = written[name] ?? option.default;
      if (typeof value === 'object') return [nameInCode(name), longestTime(value)];
      return option.kind === 'ms' ? [nameInCode(name), longestTime(Number(value))] : [name, value];
    }),
  );
}

/** In code, a time is in microseconds and loses the `Ms` of its name. */
export function nameInCode(name: string): string {
  return name.replace(/Ms$/, '');
}

/** The entries of a timeout in a file, as ranges of milliseconds. */
export function timeRanges(written: WrittenTime): readonly TimeRange[] {
  return [written].flat().map((time) => (typeof time === 'number' ? { min: time, max: time } : time));
}

/** The longest time that a file gives to any replica. */
export function longestTime(written: WrittenTime): TimeUs {
  return Math.round(1_000 * Math.max(...timeRanges(written).map(({ max }) => max)));
}

/** The options as one replica sees them. Without a replica, each timeout is the shortest of all. */
export function withShortestTimes(options: ProtocolOptions, replica?: ReplicaId): ProtocolOptions {
  if (options.ranges === undefined) return options;
  const times = Object.entries(options.ranges).map(([name, ranges]): [string, TimeUs] => {
    const chosen = ranges.filter((_, at) => replica === undefined || at === replica % ranges.length);
    return [name, Math.min(...chosen.map(({ min }) => min))];
  });
  const { requestTimeout = options.requestTimeout, ...own } = Object.fromEntries(times);
  return { ...options, requestTimeout, own: { ...options.own, ...own } };
}

/** The time from T, for a `share` of 0, to 2 T, for a share of 1. */
export function spreadTime(time: TimeUs, share: number): TimeUs {
  return Math.round(time * (1 + share));
}

/**
 * The length of a random timeout at this replica. `share` goes from 0 for the shortest to 1 for the longest.
 * If the scenario gives a single time T, the range is T to 2 T.
 */
export function randomTime(
  { options, self }: { readonly options: ProtocolOptions; readonly self: ReplicaId },
  name: string,
  share: number,
): TimeUs {
  const ranges = options.ranges?.[name];
  const range = ranges?.[self % ranges.length];
  if (range === undefined) return spreadTime(Number(options.own?.[name]), share);
  return Math.round(range.min + share * (range.max - range.min));
}
