/** One cut of the network under several protocols: consistent, or available? */
import type { Lab } from '../../registry/feature.ts';

export const cut: Lab = { id: 'cut', order: 30 };
