/** Questions about a state that the user sets up. */
import type { Feature } from '../../registry/feature.ts';

export const situations: Feature = { id: 'situations', order: 4, commands: 'checking' };
