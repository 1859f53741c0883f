/** Measures the strip of a point on a phone, whose picture is about 382 by 290 px. */
import type { Shot } from '../../../src/features/course/lessons/model/played.ts';
import { fitPoint } from '../../../src/features/course/lessons/ui/point/point-figure.tsx';

const PHONE = { width: 382, height: 290 };

/** The share of the picture's height that the strip takes. */
export function stripShare({ point = [] }: Shot): number {
  const { drawing } = fitPoint({ point, labelsGroups: true }, PHONE, () => 'neutral');
  return drawing.height / PHONE.height;
}
