/**
 * The bar, and below it the screen that the address names. The sandbox has a store and an engine of its own,
 * so its session waits unchanged while other screens play their runs.
 */

import { type ComponentType, type ReactNode, useEffect } from 'react';
import { extensions } from '../extensions/extensions.ts';
import { SiteNoticeSlot } from '../parts/site-notice-slot.ts';
import { WithNames } from '../parts/with-names.tsx';
import { featureScreens } from '../routes/features.ts';
import { SCREEN_FACTS, type Screen, useScreen } from '../routes/screens.ts';
import { LabScreen } from '../screens/labs/lab-screen.tsx';
import { PageContext, type Pages, usePage } from '../store/hooks/use-store.ts';
import { useApplyTheme } from '../store/hooks/use-theme.ts';
import { useOffline } from '../store/state/offline.ts';
import { lazyPart, lazyScreen, NotLoaded, NotLoadedLine } from '../widgets/lazy-part.tsx';
import { Bar } from './bar/bar.tsx';
import { ScreenNotices } from './screen-notices.tsx';
import './low-window.css';

const SiteNotice = lazyPart(() => import('./offline/site-notice.tsx'), 'SiteNotice');

/** The screens. Each loads when it is first shown. */
const SCREENS: Readonly<Record<Screen, ComponentType>> = {
  sandbox: lazyScreen(() => import('../screens/sandbox/sandbox.tsx'), 'Sandbox'),
  protocol: lazyScreen(() => import('../screens/protocol/protocol-screen.tsx'), 'ProtocolScreen'),
  terms: lazyScreen(() => import('../screens/terms/terms-screen.tsx'), 'TermsScreen'),
  manual: lazyScreen(() => import('../screens/manual/manual-screen.tsx'), 'ManualScreen'),
  labs: lazyScreen(() => import('../screens/labs/labs-screen.tsx'), 'LabsScreen'),
  // LabScreen is not lazy: it only selects a lab's page, and that page loads lazily.
  lab: LabScreen,
  unknown: lazyScreen(() => import('./search/unknown-screen.tsx'), 'UnknownScreen'),
  own: lazyScreen(() => import('../screens/custom/custom-screen.tsx'), 'CustomScreen'),
  ...Object.fromEntries(
    [...featureScreens].map(([name, { load }]) => [name, lazyScreen(load, (Part) => Part)]),
  ),
};

export function App(pages: Pages) {
  const screen = useScreen();
  const page = screen === 'sandbox' ? pages.sandbox : pages.player;
  const hasNotice = useOffline(({ update, hasMoved }) => update === 'ready' || hasMoved);
  // Only the engine in use keeps its replicas' workers.
  useEffect(
    () => () => {
      if (page.store.getState().info !== null) void page.engine.dismissWorkers();
    },
    [page],
  );
  return (
    <PageContext.Provider value={page}>
      <Bar screen={screen} pages={pages} notice={hasNotice && <SiteNotice />} />
      <SiteNoticeSlot.Provider value={hasNotice && <SiteNotice isShort />}>
        <Shown key={screen} screen={screen} above={<ScreenNotices screen={screen} />} />
      </SiteNoticeSlot.Provider>
    </PageContext.Provider>
  );
}

interface ShownProps {
  readonly screen: Screen;
  /** Stands in the screen's place. */
  readonly instead?: ComponentType | undefined;
  readonly above?: ReactNode;
}

export function Shown({ screen, instead, above }: ShownProps) {
  const { store } = usePage();
  const Content = instead ?? extensions.screens?.[screen] ?? SCREENS[screen] ?? NotLoaded;
  useApplyTheme();
  useEffect(() => () => store.getState().actions.pause(), [store]);
  return (
    <div className="screen" data-screen={screen}>
      {above}
      <NotLoadedLine />
      {SCREEN_FACTS.get(screen)?.namesReplicas ? (
        <WithNames>
          <Content />
        </WithNames>
      ) : (
        <Content />
      )}
    </div>
  );
}
