/** "Be a replica", and the questions of exams. */
import type { Feature } from '../../registry/feature.ts';

export const PRACTICE_SCENARIO = 'practice';

export const practice: Feature = {
  id: 'practice',
  order: 2,
  // Stored answers hold the letters of their round, which gave one to every rival.
  generates: { id: PRACTICE_SCENARIO, namesEmptyRivals: true },
};
