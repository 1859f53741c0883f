/** The scenes of Nakamoto that `npm run pictures` photographs. */
import type { Visit } from '../../../../test/pictures/visit.ts';

export const scenes: Readonly<Record<string, (visit: Visit) => Promise<void>>> = {
  'block-tree': (visit) => visit.go('#/nakamoto/secret-chain?at=83'),
};
