/** How a player solves each challenge at par. The tests in Node and in a browser press the same things. */

/** An act in a replica's menu, or the main button: once, or until the judge speaks. */
export type Turn = readonly [replica: number, label: string] | 'deliver' | 'until judged' | 'next try';

/** The liar of `name-the-liar` is hidden by this seed. */
export const SEED = 5;

export const solutions: Readonly<Record<string, readonly Turn[]>> = {
  'stop-progress': [[1, 'Crash'], [2, 'Cut its links'], 'until judged'],
  'name-the-liar': [
    'deliver',
    'deliver',
    'deliver',
    [1, 'Ask what it was told'],
    [2, 'Ask what it was told'],
    [0, 'Ask what it was told'],
    [3, 'Accuse it'],
  ],
  'break-with-one': [
    [0, 'Lie to R3'],
    'until judged',
    'next try',
    [1, 'Lie to R3'],
    'until judged',
    'next try',
    [2, 'Lie to R0'],
    'until judged',
  ],
  'fork-with-two': [[1, 'Lie to R3'], [0, 'Lie to R3'], 'until judged'],
};
