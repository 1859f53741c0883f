/** Home, and the lessons, challenges and lectures. */
import type { Feature } from '../../registry/feature.ts';

export const course: Feature = { id: 'course', order: 1 };
