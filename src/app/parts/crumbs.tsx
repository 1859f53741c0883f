/** The line below the bar that says where one is. It also names the browser's tab. */
import type { ReactNode } from 'react';
import { DOORS, type Door } from '../routes/screens.ts';
import { useTitle } from '../widgets/use-title.ts';

interface CrumbsProps {
  readonly door: Door;
  readonly here: string;
  /** Stands at the end of the line. */
  readonly children?: ReactNode;
}

export function Crumbs({ door, here, children }: CrumbsProps) {
  useTitle(here);
  return (
    <div className="crumbs">
      <nav aria-label="You are here">
        <a href={`#/${door}`}>{DOORS[door]}</a> › {here}
      </nav>
      {children}
    </div>
  );
}
