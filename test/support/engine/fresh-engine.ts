/**
 * A program for a process of its own, in which nothing is loaded yet. It makes the calls of its standard
 * input as the page does, and prints what each one has loaded.
 */
import { readFileSync } from 'node:fs';
import { loaded } from '../../../src/assembly/loaded.ts';
import { createEngineClient } from '../../../src/engine/client.ts';

export type Call = readonly [name: string, ...asked: unknown[]];

export interface Outcome {
  readonly problem: string | null;
  readonly packs: readonly string[];
}

const engine = createEngineClient() as unknown as Record<string, (...asked: unknown[]) => Promise<object>>;
const outcomes: Outcome[] = [];
// JSON writes an absent argument as null.
const visits: readonly (readonly Call[])[] = JSON.parse(
  readFileSync(0, 'utf8'),
  (_, value) => value ?? undefined,
);
for (const calls of visits) {
  // A module cannot be unloaded, but each visit begins as if no pack were there.
  if (!loaded.isComplete) Object.assign(loaded, { packs: [], protocols: {} });
  let problem: string | null = null;
  for (const [name, ...asked] of calls) {
    const answer = await engine[name]?.(...asked);
    if (answer && 'problem' in answer) problem ??= String(answer.problem);
  }
  outcomes.push({ problem, packs: loaded.packs.map(({ definition }) => definition.id) });
}
process.stdout.write(JSON.stringify(outcomes), () => process.exit());
