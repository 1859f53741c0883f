/** One cut of the network under several protocols: consistent, or available? */
import type { Feature } from '../../registry/feature.ts';

export const cut: Feature = { id: 'cut', order: 30, isLab: true };
