/**
 * What a protocol pack adds for practice: tables of its rules, runs, messages and situations. They never
 * name the right choice.
 */
import type { Digest, RuleId, TimerName } from '../../../../core/kernel/ids.ts';
import type { OwnValue } from '../../../../core/kernel/options.ts';
import type { ContentSpec, Lookups, PitfallSpec, SituationSpec, ValuePattern } from './tables.ts';

export interface PackPractice {
  /** Learners' progress stores these names. */
  readonly rules: Readonly<Record<string, TaughtRule>>;
  readonly runs: RunRecipe;
  /** Planted bugs whose scenarios fail for another reason than a step that can be chosen. */
  readonly unrelatedBugs?: readonly string[];
  /** The timers that the learner sees. */
  readonly timers: readonly TimerName[];
  /** The messages that the learner sees, by type. All others are routine. */
  readonly messages: Readonly<Record<string, ContentSpec>>;
  /** The fields that hold the view, term, round or ballot. */
  readonly viewField: { readonly message: string; readonly state: string };
  /** The value that holds no request. It has a name in place of a letter. */
  readonly emptyValue?: { readonly digest: Digest; readonly name: string };
  /** Nothing is asked at a moment that matches one of these. */
  readonly unless?: readonly ValuePattern[];
  readonly situations: readonly SituationSpec[];
  readonly pitfalls: readonly PitfallSpec[];
  readonly lookups: Lookups;
}

export interface TaughtRule {
  readonly title: string;
  readonly says: string;
  /** The chapter of the course that teaches it, if that comes after the protocol's first chapter. */
  readonly fromChapter?: number;
  /** The protocol's rule that names the paper's section, without the protocol's id. */
  readonly cites: RuleId;
  /** Replaces the source of that rule, if it lacks a part of what this one says. */
  readonly source?: string;
  /** A rule for a replica that leads or wants to. With 'proposal', it chooses a new leader's value. */
  readonly leader?: true | 'proposal';
  /** 'often' is for a rare rule on which safety rests, and 'seldom' for one that is not in the paper. */
  readonly asked?: 'often' | 'seldom';
  /** Runs in which a rare rule comes up more often. */
  readonly runs?: Partial<RunRecipe>;
}

/** A run draws one member of each list. */
export interface RunRecipe {
  readonly replicas: readonly number[];
  /** Timeouts of about 120 ms suit the drawn network. */
  readonly own: readonly Readonly<Record<string, OwnValue>>[];
  /** The arguments of `behave`, with or without the replica. Empty if replicas only crash. */
  readonly lies: readonly { readonly as: string; readonly [parameter: string]: unknown }[];
  /** The number of payments. */
  readonly requests: readonly number[];
  /** A replica is cut off just as it sends a message of this type. With null, faults come at drawn times. */
  readonly cutAt: readonly (string | null)[];
  /** Keys of a scenario's network, in place of the drawn ones. */
  readonly network?: object;
}
