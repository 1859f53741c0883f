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

/** Today's hand-in, without turns. The file stays with it, because only its commands can be judged. */
export function upgradeSandboxFile(sandboxFile: SandboxFile) {
  const { attempts, ...stated } = sandboxFile.handIn;
  const handIn = { ...stated, title: '', seed: attempts[0]?.seed ?? 0, turns: [], hints: 0 };
  return { version: 2 as const, handIn, sandboxFile };
}

/** Whether a row of grades comes from such a file, which ties no seed to a name. */
export function isFromSandbox({ version }: { readonly version: number | null }): boolean {
  return version === 1;
}
