/** The bar of every screen: the way home, five labelled links, one search and one menu. */
import { Ellipsis, Search as SearchIcon } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { extensions } from '../../extensions/extensions.ts';
import { NAV_PAGES, navPageOf, type Screen } from '../../routes/screens.ts';
import { type Pages, useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { useWindowEvent } from '../../widgets/use-window-event.ts';
import { Search } from '../search/search.tsx';
import { FilePicker } from './files.tsx';
import './bar.css';

const Menu = lazyPart(() => import('./menu.tsx'), 'Menu');

interface BarProps {
  readonly screen: Screen;
  readonly pages: Pages;
  /** Stands in the spare room after the links. */
  readonly notice?: ReactNode;
}

export function Bar({ screen, pages, notice }: BarProps) {
  return (
    <header className="top-bar">
      {extensions.barStart ?? <Links screen={screen} notice={notice} />}
      <MenuButton pages={pages} />
    </header>
  );
}

function Links({ screen, notice }: Pick<BarProps, 'screen' | 'notice'>) {
  return (
    <>
      <a className="top-name" href="#/" aria-label="Quorumscope">
        {/* Two quorums that overlap, as in icon.svg. */}
        <svg width="24" height="24" fill="none" strokeWidth="2.4" aria-hidden="true">
          <circle cx="8.5" cy="12" r="7" stroke="var(--value-a)" />
          <circle cx="15.5" cy="12" r="7" stroke="var(--value-b)" />
        </svg>
        <span className="top-word">Quorumscope</span>
      </a>
      <nav aria-label="Main">
        {Object.entries(NAV_PAGES).map(([navPage, title]) => (
          <a
            key={navPage}
            href={`#/${navPage}`}
            aria-current={navPageOf(screen) === navPage ? 'page' : undefined}
          >
            {title}
          </a>
        ))}
      </nav>
      {notice}
      <SearchButton />
    </>
  );
}

function SearchButton() {
  const { store } = usePage();
  const [isOpen, setOpen] = useState(false);
  useWindowEvent('keydown', (event) => {
    const isTaken = event.target instanceof Element && event.target.closest(TAKES_LETTERS) !== null;
    if (event.key !== '/' || event.ctrlKey || event.metaKey || isTaken || !store.getState().letterKeys)
      return;
    event.preventDefault();
    setOpen(true);
  });
  return (
    <>
      <Button
        look="quiet top-search"
        aria-label="Search"
        aria-keyshortcuts="/"
        title="Search (/)"
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      >
        <SearchIcon size={16} /> <span className="top-word">Search</span>
      </Button>
      {isOpen && <Search onClose={() => setOpen(false)} />}
    </>
  );
}

const TAKES_LETTERS =
  'input:not([type=range], [type=radio], [type=checkbox]), textarea, select, [role=textbox], [role=dialog]';

/** The sandbox opens the menu too: at its list of keys with the key "?", and at its links with Share. */
function MenuButton({ pages }: { readonly pages: Pages }) {
  const [isOpen, setOpen] = useState(false);
  const requested = useUi(({ panels }) => (['keys', 'share'] as const).find((name) => panels[name]));
  const { setPanel } = useActions();
  const button = useRef<HTMLButtonElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const isShown = isOpen || requested !== undefined;
  const close = () => {
    setOpen(false);
    if (requested) setPanel(requested, false);
  };
  return (
    <>
      <Button
        ref={button}
        look="quiet top-menu"
        aria-label="Menu"
        aria-haspopup="dialog"
        aria-expanded={isShown}
        onClick={isShown ? close : () => setOpen(true)}
      >
        <Ellipsis size={16} /> <span className="top-word">Menu</span>
      </Button>
      <FilePicker ref={picker} pages={pages} />
      {isShown && (
        <Menu {...{ button, picker }} sandbox={pages.sandbox} first={requested ?? 'list'} onClose={close} />
      )}
    </>
  );
}
