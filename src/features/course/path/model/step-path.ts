/**
 * The path through a lesson consists of the steps that are neither optional nor replaced. Positions count
 * from 1.
 */

interface Step {
  readonly isOptional: boolean;
  readonly isReplaced?: boolean;
}

export function stepsOnPath<Kind extends Step>(steps: readonly Kind[]): readonly Kind[] {
  return steps.filter(({ isOptional }) => !isOptional);
}

/** The path and the optional reading. */
export function offeredSteps<Kind extends Step>(steps: readonly Kind[]): readonly Kind[] {
  return steps.filter(({ isReplaced }) => !isReplaced);
}

/** The positions that the steps of the path have in the file. */
export function pathPositions(steps: readonly Step[]): readonly number[] {
  return steps.flatMap(({ isOptional }, at) => (isOptional ? [] : at + 1));
}

/** The path, and then the optional steps. A replaced step is listed only while it is open. */
export function listedPositions(steps: readonly Step[], open: number): readonly number[] {
  const others = steps.flatMap(({ isOptional, isReplaced }, at) => {
    const isListed = isReplaced ? at + 1 === open : isOptional;
    return isListed ? at + 1 : [];
  });
  return [...pathPositions(steps), ...others];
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
  if (path.includes(position)) return `${path.indexOf(position) + 1} of ${path.length}`;
  return steps[position - 1]?.isReplaced ? 'Replaced' : 'Optional';
}
