/** An invented class, to try the screen with. Its hand-ins are graded like any others. */
import { refuse } from '../../../../core/scenario/problem.ts';
import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import { checkHandIn } from '../../../course/challenges/model/hand-in.ts';
import { rulesId } from '../../../course/challenges/model/versions.ts';
import { foundAt } from './sources/files.ts';
import { NO_HAND_IN, type Submission } from './sources/submission.ts';

export const EXAMPLE_CHALLENGE = 'stop-progress';

/** A number stands for this many presses of Deliver. */
const CLASS: Readonly<Record<string, readonly (string | number)[]>> = {
  Amara: ['R1: Crash', 'R2: Crash'],
  Bo: [1, 'R2: Crash', 'R1: Crash'],
  Chen: [2, 'R1: Crash', 1, 'R2: Crash'],
  Dana: ['R1: Crash', 2, 'R2: Crash'],
  Emil: ['R0: Crash', 3, 'R1: Crash'],
  Farah: ['R0: Crash', 3, 'R1: Crash'],
  Gus: ['R1: Crash', 'R0: Crash'],
  Hana: ['R2: Cut its links', 'R3: Cut its links'],
  Ivo: [1, 'R1: Drop every PRE-PREPARE to or from it', 'R2: Crash', 'R3: Cut its links'],
  Jun: ['R0: Crash'],
  Kemi: [1, 'R0: Crash'],
  Lev: ['R0: Pause', 'R1: Pause'],
};

/** Ivo has handed in under the name of a friend, and Mira has sent an essay. */
const TYPED: Readonly<Record<string, string>> = { Ivo: 'Hana' };
const LATE = ['Dana'];
const STUDENTS = [...Object.keys(CLASS), 'Mira', 'Noor'];

/** As Canvas exports its gradebook. */
export const EXAMPLE_LIST = [
  'Student,ID,SIS Login ID,Section',
  '    Points Possible,,,',
  ...STUDENTS.map((name, at) => `${name},${301 + at},${name.toLowerCase()},A`),
].join('\n');

/** As Canvas names the files in its zip. */
export function exampleClass(challenge: Challenge): readonly Submission[] {
  const path = (name: string, file: string): string =>
    `${name.toLowerCase()}_${LATE.includes(name) ? 'LATE_' : ''}${301 + STUDENTS.indexOf(name)}_9_${file}`;
  const found = Object.entries(CLASS).map(([sender, acts]) => {
    const pressed = acts.flatMap((act) => (typeof act === 'number' ? Array(act).fill('Deliver') : act));
    const turns = [...pressed, 'Wait', 'Wait', 'Wait', 'Wait'];
    const verdict = ['Jun', 'Kemi'].includes(sender) ? 'not solved' : 'solved';
    const name = TYPED[sender] ?? sender;
    const handIn = {
      name,
      challenge: challenge.id,
      rules: rulesId(challenge),
      seed: 42,
      turns,
      hints: 0,
      verdict,
    };
    return foundAt(path(sender, 'hand-in.json'), checkHandIn({ version: 2, handIn }));
  });
  return [...found, foundAt(path('Mira', 'essay.txt'), refuse(NO_HAND_IN))];
}
