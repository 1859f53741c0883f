/** This lab's card. Learn loads this file, so it imports nothing else. */
import type { LabEntry } from '../../../app/routes/lab-entries.ts';

export const entry: LabEntry = {
  hash: '#/mining',
  order: 30,
  name: 'Races between miners',
  title: 'How many blocks are enough?',
  says: 'Alice pays Tom, and mines a secret chain without that payment.',
  figure: (
    <>
      <path d="M44 22H116" />
      <path className="absent" d="M36 30L66 52H156" />
      <rect className="solid" x="26" y="13" width="20" height="18" />
      <rect x="60" y="13" width="20" height="18" />
      <rect x="94" y="13" width="24" height="18" />
      <rect x="60" y="43" width="20" height="18" />
      <rect x="94" y="43" width="20" height="18" />
      <rect className="accent" x="156" y="43" width="20" height="18" />
      <rect x="126" y="43" width="20" height="18" />
    </>
  ),
};
