/**
 * Reads a hand-in of version 1. In the first releases, students played in the sandbox, so the file holds its
 * commands instead of a challenge's turns.
 */
import * as v from 'valibot';
import {
  choice,
  flag,
  integer,
  list,
  matching,
  object,
  orQuoted,
  replica,
  text,
} from '../../../../core/scenario/fields.ts';
import { limits } from '../../../../core/scenario/limits.ts';

const whole = integer(0, Number.MAX_SAFE_INTEGER);

const attempt = object({
  seed: whole,
  commands: v.array(v.unknown(), 'a list'),
  /** The time up to which the learner had played. The first release did not write it. */
  playedMs: v.exactOptional(whole),
});

export const sandboxFileSchema = object({
  version: orQuoted(v.literal(1, '1 or 2')),
  handIn: object({
    name: text(limits.titleCharacters),
    challenge: matching(/^[a-z][a-z0-9-]*$/, 'the id of a challenge'),
    predictions: v.optional(
      object({ possible: v.exactOptional(flag()), liar: v.exactOptional(replica) }),
      {},
    ),
    verdict: choice(['solved', 'not solved']),
    attempts: list(attempt, limits.attempts),
  }),
});

export type SandboxFile = v.InferOutput<typeof sandboxFileSchema>;

/** What an upgraded hand-in adds to today's model, so that it keeps its grade. */
export interface UpgradeSettings {
  /** The file as the student sent it. Only its commands can be judged, so the hand-in has no turns. */
  readonly original: SandboxFile;
  /** No text of the challenge decides its grade, so no earlier one is tried. */
  readonly hasFixedRules: boolean;
  /** All seeds that were played. Two hand-ins are copies only if these are equal. */
  readonly seeds: readonly number[];
  /** How many moves a replay makes. */
  readonly moveCount: number;
  /** Replaces the remark on a false claim. */
  readonly claimRemark: string;
  /** Why it gets no point where no teacher reads its remarks. */
  readonly autograderRefusal: string;
}

export function upgradeSandboxFile(original: SandboxFile) {
  const { attempts, ...stated } = original.handIn;
  const handIn = { ...stated, title: '', seed: attempts[0]?.seed ?? 0, turns: [], hints: 0 };
  const settings: UpgradeSettings = {
    original,
    hasFixedRules: true,
    seeds: attempts.map(({ seed }) => seed),
    moveCount: attempts.flatMap(({ commands }) => commands).length,
    claimRemark: 'made by an earlier release',
    // It ties no seed to a name, so anybody could have played it.
    autograderRefusal: 'version 1 gets no point. Play the challenge again.',
  };
  return { version: 2 as const, handIn, ...settings };
}
