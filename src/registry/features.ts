/** The labs of the registry as a list. */
import type { Lab } from './feature.ts';
import * as registry from './registry.ts';

export const labs: readonly Lab[] = Object.values<Lab>(registry).sort((a, b) => a.order - b.order);

/** The first parts of a lab's addresses. */
export function pathsOf({ id, paths = [] }: Lab): readonly string[] {
  return [id, ...paths];
}
