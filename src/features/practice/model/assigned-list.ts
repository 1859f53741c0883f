/** The rounds that a teacher can assign. Learn and Teach load this file, so it imports no code. */
import type { AssignedRound } from './assigned.ts';
import type { PracticeProtocol } from './round.ts';

export function listAssignedRounds(
  protocols: readonly Pick<PracticeProtocol, 'id' | 'title'>[],
): readonly AssignedRound[] {
  return protocols.flatMap(({ id, title }) =>
    (['follower', 'leader'] as const).map((role) => ({
      id: `practice-${id}-${role}`,
      title: `Be a replica: ${title} as ${role}`,
      protocol: id,
      role,
      seed: 'by name',
    })),
  );
}
