/**
 * The dock of the tools below the transport. It shows one tool at a time, covers nothing and stays open
 * during moves. In a low window it replaces the timeline, so that the stage keeps its height.
 */
import { X } from 'lucide-react';
import { Suspense, useEffect, useRef } from 'react';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import type { UiState } from '../../store/state/state.ts';
import { hasTool } from '../../store/state/state.ts';
import type { Drawer as DrawerName } from '../../store/state/tools.ts';
import './drawer.css';
import { lazyPart } from '../../widgets/lazy-part.tsx';

const TableTwin = lazyPart(
  () => import('../../stage/table-twin.tsx'),
  (module) => module.TableTwin,
);

const BODIES = {
  why: lazyPart(
    () => import('../../tools/why/why-panel.tsx'),
    (module) => module.WhyPanel,
  ),
  branches: lazyPart(
    () => import('../../tools/branches/branches-panel.tsx'),
    (module) => module.BranchesPanel,
  ),
  compose: lazyPart(
    () => import('../../controls/lies/compose-panel.tsx'),
    (module) => module.ComposePanel,
  ),
  mailbox: lazyPart(
    () => import('../../tools/mailbox/mailbox-panel.tsx'),
    (module) => module.MailboxPanel,
  ),
  members: lazyPart(
    () => import('../../tools/members/members-panel.tsx'),
    (module) => module.MembersPanel,
  ),
  search: lazyPart(
    () => import('../../tools/search/search-panel.tsx'),
    (module) => module.SearchPanel,
  ),
} as const;

const TITLES: Readonly<Record<DrawerName, string>> = {
  why: 'Why is nothing happening?',
  branches: 'Branches',
  search: 'Search',
  compose: 'Compose a lie',
  mailbox: 'Mailbox',
  members: 'Members',
};

export function ToolDock() {
  const drawer = useUi((state) => state.drawer);
  const open = useUi(hasTool);
  if (!open) return null;
  return (
    <div className="area-tool">
      {drawer === null ? (
        <Suspense fallback={<p className="panel-wait">Loading …</p>}>
          <TableTwin />
        </Suspense>
      ) : (
        <OpenDrawer key={drawer} name={drawer} />
      )}
    </div>
  );
}

/** The element that gets the focus back. The fault menu, which belongs to a glyph, has closed by then. */
function openerOf({ composing }: Pick<UiState, 'composing'>): Element | null {
  if (composing !== null) return document.querySelector(`[data-replica="${composing.liar}"]`);
  const { activeElement, body } = document;
  return activeElement === body ? document.querySelector('[data-replica][tabindex="0"]') : activeElement;
}

function OpenDrawer({ name }: { readonly name: DrawerName }) {
  const { closeDrawer } = useActions();
  const { store } = usePage();
  const box = useRef<HTMLElement>(null);
  const Body = BODIES[name];
  useEffect(() => {
    // Takes the focus for readers who use the keyboard, and returns it on closing.
    const before = openerOf(store.getState());
    // A tool whose code is loaded already has put the focus into its own field by now.
    if (!box.current?.contains(document.activeElement)) box.current?.focus();
    return () => {
      if ((before instanceof HTMLElement || before instanceof SVGElement) && before.isConnected)
        before.focus();
    };
  }, [store]);
  return (
    <section
      className="drawer"
      id="drawer"
      ref={box}
      tabIndex={-1}
      aria-label={TITLES[name]}
      onKeyDown={(press) => {
        if (press.key !== 'Escape' || store.getState().progress !== null) return;
        press.preventDefault();
        closeDrawer();
      }}
    >
      <div className="drawer-head">
        <h2>{TITLES[name]}</h2>
        <button
          type="button"
          className="button quiet icon"
          aria-label={`Close ${TITLES[name]}`}
          title="Close (Esc)"
          onClick={closeDrawer}
        >
          <X size={16} aria-hidden="true" />
        </button>
      </div>
      <div className="drawer-body">
        <Suspense fallback={<p className="hint">Loading …</p>}>
          <Body />
        </Suspense>
      </div>
    </section>
  );
}
