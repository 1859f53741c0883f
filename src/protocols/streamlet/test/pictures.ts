/** The scenes of Streamlet that `npm run pictures` photographs. */
import type { Visit } from '../../../../test/pictures/visit.ts';

export const scenes: Readonly<Record<string, (visit: Visit) => Promise<void>>> = {
  'block-tree': async (visit) => {
    await visit.go('#/streamlet/streamlet-late-votes?at=80');
  },
};
