/** Tells whether two questions look the same. */
import type { PracticeDecision } from '../../model/round.ts';

/** The earlier messages, the timers and the order of the choices make no new question. */
export function situationKey({ shown, prompt, choices }: PracticeDecision): string {
  const { self, replicas, input, facts, tables } = shown;
  return JSON.stringify([
    self,
    replicas,
    input,
    facts,
    tables,
    prompt,
    choices.map(({ text }) => text).sort(),
  ]);
}
