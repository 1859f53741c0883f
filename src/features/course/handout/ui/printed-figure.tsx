/** Shows a print of the studio. */
import { type ComponentProps, type ReactNode, useCallback } from 'react';

interface PrintedFigureProps extends ComponentProps<'div'> {
  readonly print: HTMLElement | undefined;
}

export function PrintedFigure({ print, ...attributes }: PrintedFigureProps): ReactNode {
  // A print that is inserted again must be laid out again, and a handout has dozens.
  const insert = useCallback((box: HTMLElement | null) => box?.replaceChildren(print ?? ''), [print]);
  return <div role="img" {...attributes} ref={insert} />;
}
