/** Three runs that a lieutenant cannot tell apart: why three generals cannot survive one liar. */
import type { Lab } from '../../registry/feature.ts';

export const worlds: Lab = { id: 'worlds', order: 70, figures: ['worlds', 'vectors'] };
