/** The screen behind a link of the bar: its name, one sentence, and what it holds. */
import type { ReactNode } from 'react';
import { NAV_PAGES, type NavPage } from '../routes/screens.ts';
import { UnknownAddress } from '../routes/unknown-address.ts';
import { usePath } from '../routes/use-route.ts';
import { useTitle } from '../widgets/use-title.ts';

interface IndexProps {
  readonly navPage: NavPage;
  readonly says: string;
  /** The screen's main button. It stands beside the heading. */
  readonly action?: ReactNode;
  /** The names that its address may have in the query. */
  readonly settings?: readonly string[];
  /** True if the screen checks the rest of its path itself. */
  readonly hasParts?: true;
  readonly children?: ReactNode;
}

export function IndexScreen({ navPage, says, action, settings, hasParts, children }: IndexProps) {
  const title = NAV_PAGES[navPage] ?? '';
  useTitle(title);
  const [, part] = /^#\/\w+\/?(.*)$/.exec(usePath(settings)) ?? [];
  if (part && !hasParts) return <UnknownAddress />;
  return (
    <main className="reading">
      <header className="index-head">
        <div>
          <h1>{title}</h1>
          <p className="lead">{says}</p>
        </div>
        {action}
      </header>
      {children}
    </main>
  );
}
