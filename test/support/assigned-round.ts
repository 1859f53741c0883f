/** An assigned round of PBFT, and answers to it. */

import { requestFor } from '../../src/features/practice/model/assigned.ts';
import { listAssignedRounds } from '../../src/features/practice/model/assigned-list.ts';
import { drawRound } from '../../src/features/practice/service/round.ts';

export const [ASSIGNED] = listAssignedRounds([{ id: 'pbft', title: 'PBFT' }]);

export async function roundOf(name: string, assigned = ASSIGNED) {
  return (await drawRound(requestFor(assigned, name))).value;
}

/** The first answers are right, and the others are wrong. */
export function answersWith({ decisions }, right: number): number[] {
  return decisions.map(({ key, choices }, at) => (at < right ? key : (key + 1) % choices.length));
}
