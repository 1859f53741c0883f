/** The line below the bar that says where one is. It also names the browser's tab. */
import type { ReactNode } from 'react';
import { NAV_PAGES, type NavPage } from '../routes/screens.ts';
import { useTitle } from '../widgets/use-title.ts';

interface BreadcrumbsProps {
  /** Null for a screen that belongs under no link of the bar. */
  readonly navPage: NavPage | null;
  readonly here: string;
  /** The language of `here`. */
  readonly language?: string | undefined;
  /** Replaces the link to `navPage`. */
  readonly up?:
    | { readonly label: string; readonly hash: string; readonly language?: string | undefined }
    | undefined;
  /** Stands at the end of the line. */
  readonly children?: ReactNode;
}

export function Breadcrumbs({ navPage, here, language, up, children }: BreadcrumbsProps) {
  useTitle(here, language);
  const label = navPage && NAV_PAGES[navPage];
  const above = up ?? (label ? { label, hash: `#/${navPage}` } : null);
  return (
    <div className="crumbs flex-line">
      <nav aria-label="You are here">
        {above && (
          <>
            <a href={above.hash} lang={up?.language}>
              {above.label}
            </a>{' '}
            ›{' '}
          </>
        )}
        {language ? <span lang={language}>{here}</span> : here}
      </nav>
      {children}
    </div>
  );
}
