/** Three runs that a lieutenant cannot tell apart: why three generals cannot survive one liar. */
import type { Feature } from '../../registry/feature.ts';

export const worlds: Feature = { id: 'worlds', order: 70, isLab: true, figures: ['worlds', 'vectors'] };
