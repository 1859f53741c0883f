/** The bar of every screen: the way home, five labelled links, one search and one menu. */
import { DOORS, doorOf, type Screen } from '../../routes/screens.ts';
import type { Page } from '../../store/hooks/use-store.ts';
import './bar.css';

export function Bar({ screen }: { readonly screen: Screen; readonly sandbox: Page }) {
  return (
    <header className="top-bar">
      <a className="top-name" href="#/">
        Quorumscope
      </a>
      <nav aria-label="Main">
        {Object.entries(DOORS).map(([door, title]) => (
          <a key={door} href={`#/${door}`} aria-current={doorOf(screen) === door ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </nav>
    </header>
  );
}
