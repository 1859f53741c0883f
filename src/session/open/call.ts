/**
 * What a service is: a function from the open session to calls that the page can make. Every call says what
 * it answers in a local view, where the page may learn only what one replica knows. A run with a hidden liar
 * is always in a local view. A call without such a rule does not compile.
 */

import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Frame } from '../frames/frame.ts';
import type { StopReason } from '../frames/stop.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Problem } from '../run/problem.ts';
import type { LocalView } from './local-view.ts';
import type { OpenSession } from './open-session.ts';
import type { RunInfo } from './run-info.ts';

export type { Problem };

/** Parameters and answers are plain data, because they cross a worker border. */
export interface Call<Asked extends unknown[], Answer> {
  /** The answer while the page shows everything. */
  readonly full: (...asked: Asked) => Answer | Promise<Answer>;
  /** The answer in a local view. `same` is for a full answer that reveals nothing about other replicas. */
  readonly local: 'same' | NoInfer<LocalRule<Asked, Answer>>;
}

/** @param full computes the full answer, of which the rule may return a part */
type LocalRule<Asked extends unknown[], Answer> = (
  view: LocalView,
  full: () => Promise<Answer>,
  ...asked: Asked
) => Answer | Promise<Answer>;

// biome-ignore lint/suspicious/noExplicitAny: only `any` matches the parameters and the answer of every call.
export type Calls = Readonly<Record<string, Call<any, any>>>;

export type Service = (session: OpenSession) => Calls;

/** Calls as the page makes them. */
export type Remote<Given> = {
  readonly [Name in keyof Given]: Given[Name] extends {
    readonly full: (...asked: infer Asked) => infer Answer;
  }
    ? (...asked: Asked) => Promise<Awaited<Answer>>
    : never;
};

/** Declares a call, so that its rule for a local view gets the types of its full answer. */
export function defineCall<Asked extends unknown[], Answer>(
  declared: Call<Asked, Answer>,
): Call<Asked, Answer> {
  return declared;
}

/** Answers a call. Nothing else may reach `full`, so that the rule for a local view always applies. */
export async function answerCall<Asked extends unknown[], Answer>(
  { view }: OpenSession,
  { full, local }: Call<Asked, Answer>,
  asked: Asked,
): Promise<Answer> {
  if (view === null || local === 'same') return full(...asked);
  return local(view, async () => full(...asked), ...asked);
}

/** The refusal of everything that would reveal a hidden liar. */
export const LIAR_HIDDEN: Problem = {
  problem:
    'One replica lies in this run. The page shows which one only after you have named it in the challenge',
};

/** The refusal to look into another replica; null for the replica of the view. */
export function refuseOtherReplica({ replica }: LocalView, asked: ReplicaId): Problem | null {
  return replica === asked ? null : { problem: `From R${replica}'s seat nobody can look into R${asked}` };
}

/** The refusal of a number that names no replica of the run; null when it names one. */
export function noSuchReplica(run: PageRun, asked: ReplicaId): Problem | null {
  const { replicas } = run.assembly.plan;
  if (Number.isInteger(asked) && asked >= 0 && asked < replicas) return null;
  return { problem: `expected a replica from 0 to ${replicas - 1}, found ${asked}` };
}

/** The answer to every call that moves the playhead or changes the session. */
export interface Moved {
  readonly frame: Frame;
  readonly info: RunInfo;
  /** Why the move missed its goal; null if it did not. */
  readonly stopped: StopReason | null;
  /** Corrected rules by which an older session may run differently now; absent: none. */
  readonly corrected?: readonly string[];
  /** Probable mistakes in the names that were just opened or entered. */
  readonly nameWarnings?: readonly string[];
  /** What an edit of one fault has done to the others, or why a payment must wait, in sentences. */
  readonly sideEffects?: string;
  /** Up to this cursor, the move passed only resends and waiting. */
  readonly routineUntil?: number;
  /** The text of the turning point to which the move has skipped. */
  readonly storyLine?: string | undefined;
  /** True when the move is not finished: call again with `looked: frame.cursor`. */
  readonly unfinished?: boolean;
}

/** Adds a notice to the answer, unless it is empty. */
export function withSideEffects(moved: Moved, sideEffects: string): Moved {
  return sideEffects === '' ? moved : { ...moved, sideEffects };
}
