/** Questions about a state that the user sets up. */
import type { Feature } from '../../registry/feature.ts';

/** The id of the run behind a situation. */
export const SITUATION_RUN = 'situation';

export const situations: Feature = {
  id: 'situations',
  order: 4,
  commands: 'checking',
  generates: { id: SITUATION_RUN },
};
