/** Models of protocols, with their proofs of agreement. */

import type { Feature } from '../../registry/feature.ts';
import { served } from './protocols/served.ts';

export const proofs: Feature = { id: 'proofs', order: 3, proves: served, commands: 'checking' };
