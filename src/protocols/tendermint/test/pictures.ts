/** The scenes of Tendermint that `npm run pictures` photographs. */
import type { Visit } from '../../../../test/pictures/visit.ts';

export const scenes: Readonly<Record<string, (visit: Visit) => Promise<void>>> = {
  lock: (visit) => visit.go('#/tendermint/tendermint-hidden-lock?at=33'),
};
