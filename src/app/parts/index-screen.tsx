/** The screen behind a link of the bar: its name, one sentence, and what it holds. */
import type { ReactNode } from 'react';
import { DOORS, type Door } from '../routes/screens.ts';
import { useTitle } from '../widgets/use-title.ts';

interface IndexProps {
  readonly door: Door;
  readonly says: string;
  readonly children?: ReactNode;
}

export function IndexScreen({ door, says, children }: IndexProps) {
  useTitle(DOORS[door]);
  return (
    <main className="reading">
      <header>
        <h1>{DOORS[door]}</h1>
        <p className="lead">{says}</p>
      </header>
      {children}
    </main>
  );
}
