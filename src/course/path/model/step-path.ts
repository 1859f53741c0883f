/** The path through a lesson consists of its steps without `optional: yes`. Positions count from 1. */

interface Step {
  readonly isOptional: boolean;
}

export function stepsOnPath<Kind extends Step>(steps: readonly Kind[]): readonly Kind[] {
  return steps.filter(({ isOptional }) => !isOptional);
}

/** The positions that the steps of the path have in the file. */
export function pathPositions(steps: readonly Step[]): readonly number[] {
  return steps.flatMap(({ isOptional }, at) => (isOptional ? [] : at + 1));
}

export function firstPosition(steps: readonly Step[]): number {
  return pathPositions(steps)[0] ?? 1;
}

/** Undefined at the end of the path. */
export function nextPosition(steps: readonly Step[], position: number): number | undefined {
  return pathPositions(steps).find((other) => other > position);
}

/** "3 of 7" */
export function describePosition(steps: readonly Step[], position: number): string {
  const path = pathPositions(steps);
  return path.includes(position) ? `${path.indexOf(position) + 1} of ${path.length}` : 'Optional';
}
