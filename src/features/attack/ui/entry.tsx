/** This lab's card. Learn loads this file, so it imports nothing else. */
import type { LabEntry } from '../../../app/routes/lab-entries.ts';

export const entry: LabEntry = {
  hash: '#/attack',
  order: 40,
  name: 'Find an attack',
  also: ['model checking', 'formal verification', 'fuzzing'],
  title: 'Can the computer break a protocol?',
  says: 'The computer controls the liars and the network, and attacks the real code.',
  figure: (
    <>
      <path className="thin" d="M30 36L76 14L122 8M76 14L122 26M76 54L122 64M122 44L168 58" />
      <path className="accent" d="M30 36L76 54L122 44L168 30" />
      <circle cx="30" cy="36" r="6" />
      <circle cx="76" cy="14" r="6" />
      <circle cx="76" cy="54" r="6" />
      <circle cx="122" cy="8" r="4" />
      <circle cx="122" cy="26" r="4" />
      <circle cx="122" cy="44" r="6" />
      <circle cx="122" cy="64" r="4" />
      <circle cx="168" cy="58" r="4" />
      <circle className="solid" cx="168" cy="30" r="9" />
      <text x="168" y="30">
        !
      </text>
    </>
  ),
};
