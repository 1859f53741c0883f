import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';

/** A scenario as the course opens it. Its captions tell every detail, also after a fault of the user. */
export function asCourseScene(id: string): object {
  return { ...findSource(id, known), story: [] };
}
