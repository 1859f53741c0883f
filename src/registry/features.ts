/** The features of the registry as a list. */
import type { Feature } from './feature.ts';
import * as registry from './registry.ts';

export const features: readonly Feature[] = Object.values<Feature>(registry).sort(
  (a, b) => a.order - b.order,
);

export const labs = features.filter(({ isLab }) => isLab);

/** The first parts of a lab's addresses. */
export function pathsOf({ id, paths = [] }: Feature): readonly string[] {
  return [id, ...paths];
}
