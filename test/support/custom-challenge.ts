/** A teacher's own challenge, and what a student hands in for it. */
import { readChallenge } from '../../src/features/course/challenges/model/challenge.ts';
import type { HandIn } from '../../src/features/course/challenges/model/hand-in.ts';
import { seedOfName } from '../../src/features/course/challenges/model/seed.ts';
import { beginGame } from '../../src/features/course/challenges/service/begin.ts';
import { runRehearsal } from '../../src/features/course/challenges/service/play-solution.ts';
import { customId } from '../../src/features/course/path/model/custom-file.ts';

/** The same two presses solve it with every seed. */
export const QUIET = `# No quorum left
scenario: first-light
seed: by name
task: Keep the client waiting.
end: 400 ms
wait: 400 ms
par: 2 moves
hint: One crash isn't enough.
success: Two of four are no quorum.

## Goal
- The client still waits
  at the end: c0 waits

## Acts
- Crash
  for: all
  do: crash {it}

## Solution
move: R1: Crash
move: R2: Crash
`;

/** The solution of the file, played with the seed of this name. */
export async function solvedHandIn(text: string, name: string): Promise<HandIn> {
  const challenge = readChallenge({ id: customId(text), text });
  const { id, title, solution } = challenge;
  const { scene, turns } = await runRehearsal(await beginGame(challenge, seedOfName(name, title)), solution);
  const game = { seed: scene.run.session.seed, turns: [...turns], hints: 0, predictions: {} };
  return { version: 2, handIn: { name, challenge: id, title, ...game, verdict: 'solved' } };
}
