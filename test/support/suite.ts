/** The soak runs the same test files as CI, with all combinations where CI takes a few. */

export const isSoak = process.env.QUORUMSCOPE_SUITE === 'soak';

/** All items in the soak, and otherwise the first of each kind. */
export function oneOfEach<T>(items: readonly T[], kindOf: (item: T) => unknown): readonly T[] {
  if (isSoak) return items;
  const kinds = items.map(kindOf);
  return items.filter((_, index) => kinds.indexOf(kinds[index]) === index);
}

/** All items in the soak, and otherwise every nth, beginning with the first. */
export function everyNth<T>(items: readonly T[], n: number): readonly T[] {
  return isSoak ? items : items.filter((_, index) => index % n === 0);
}
