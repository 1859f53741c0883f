/** The scenes of Raft that `npm run pictures` photographs. */
import type { Visit } from '../../../../test/pictures/visit.ts';

export const scenes: Readonly<Record<string, (visit: Visit) => Promise<void>>> = {
  logs: (visit) => visit.go('#/raft/raft-figure-8?at=207'),
};
