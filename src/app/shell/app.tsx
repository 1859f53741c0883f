/**
 * The bar, and below it the screen that the address names. The sandbox has a store and an engine of its own,
 * so its session waits unchanged while other screens play their runs.
 */

import { type ComponentType, type ReactNode, useEffect } from 'react';
import { SiteNoticeSlot } from '../parts/site-notice-slot.ts';
import { WithNames } from '../parts/with-names.tsx';
import { type Screen, useScreen } from '../routes/screens.ts';
import { LabScreen } from '../screens/labs/lab-screen.tsx';
import { PageContext, type Pages, usePage } from '../store/hooks/use-store.ts';
import { useApplyTheme } from '../store/hooks/use-theme.ts';
import { useOffline } from '../store/state/offline.ts';
import { lazyPart, lazyScreen, NotLoadedLine } from '../widgets/lazy-part.tsx';
import { Bar } from './bar/bar.tsx';
import { ScreenNotices } from './screen-notices.tsx';
import './low-window.css';

const SiteNotice = lazyPart(() => import('./offline/site-notice.tsx'), 'SiteNotice');

/** The screens. Each loads when it is first shown. */
const SCREENS: Readonly<Record<Screen, ComponentType>> = {
  home: lazyScreen(() => import('../../features/course/home/ui/home.tsx'), 'Home'),
  learn: lazyScreen(() => import('../../features/course/pages/ui/learn-screen.tsx'), 'LearnScreen'),
  lesson: lazyScreen(() => import('../../features/course/pages/ui/lesson-screen.tsx'), 'LessonScreen'),
  practice: lazyScreen(() => import('../../features/practice/ui/practice-screen.tsx'), 'PracticeScreen'),
  workshop: lazyScreen(() => import('../../features/workshop/ui/workshop-screen.tsx'), 'WorkshopScreen'),
  write: lazyScreen(() => import('../../features/teaching/editor/ui/write-screen.tsx'), 'WriteScreen'),
  course: lazyScreen(() => import('../../features/course/pages/ui/course-screen.tsx'), 'CourseScreen'),
  protocol: lazyScreen(() => import('../screens/protocol/protocol-screen.tsx'), 'ProtocolScreen'),
  proof: lazyScreen(() => import('../../features/proofs/ui/proof-screen.tsx'), 'ProofScreen'),
  terms: lazyScreen(() => import('../screens/terms/terms-screen.tsx'), 'TermsScreen'),
  manual: lazyScreen(() => import('../screens/manual/manual-screen.tsx'), 'ManualScreen'),
  figure: lazyScreen(() => import('../../features/course/figures/ui/figure-screen.tsx'), 'FigureScreen'),
  challenges: lazyScreen(
    () => import('../../features/course/pages/ui/challenges-screen.tsx'),
    'ChallengesScreen',
  ),
  challenge: lazyScreen(
    () => import('../../features/course/challenges/ui/challenge-screen.tsx'),
    'ChallengeScreen',
  ),
  labs: lazyScreen(() => import('../screens/labs/labs-screen.tsx'), 'LabsScreen'),
  // LabScreen is not lazy: it only selects a lab's page, and that page loads lazily.
  lab: LabScreen,
  sandbox: lazyScreen(() => import('../screens/sandbox/sandbox.tsx'), 'Sandbox'),
  situation: lazyScreen(() => import('../../features/situations/ui/situation-screen.tsx'), 'SituationScreen'),
  grade: lazyScreen(() => import('../../features/teaching/grading/ui/grade-screen.tsx'), 'GradeScreen'),
  assign: lazyScreen(() => import('../../features/teaching/sites/ui/assign-screen.tsx'), 'AssignScreen'),
  embed: lazyScreen(() => import('../../features/teaching/pages/ui/embed-screen.tsx'), 'EmbedScreen'),
  quiz: lazyScreen(() => import('../../features/teaching/quiz/ui/quiz-screen.tsx'), 'QuizScreen'),
  unknown: lazyScreen(() => import('./search/unknown-screen.tsx'), 'UnknownScreen'),
  own: lazyScreen(() => import('../screens/custom/custom-screen.tsx'), 'CustomScreen'),
  teach: lazyScreen(() => import('../../features/teaching/pages/ui/teach-screen.tsx'), 'TeachScreen'),
};

export function App({ start, ...pages }: Pages & { readonly start?: ReactNode }) {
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
      <Bar screen={screen} pages={pages} start={start} notice={hasNotice && <SiteNotice />} />
      <SiteNoticeSlot.Provider value={hasNotice && <SiteNotice isShort />}>
        <Shown key={screen} screen={screen} above={<ScreenNotices screen={screen} />} />
      </SiteNoticeSlot.Provider>
    </PageContext.Provider>
  );
}

/** On other screens, "R0" need not mean a replica of the run that was open last. */
const NAMED_SCREENS: readonly Screen[] = ['home', 'sandbox', 'protocol', 'lesson', 'challenge', 'grade'];

interface ShownProps {
  readonly screen: Screen;
  /** Stands in the screen's place. */
  readonly instead?: ComponentType | undefined;
  readonly above?: ReactNode;
}

export function Shown({ screen, instead, above }: ShownProps) {
  const { store } = usePage();
  const Content = instead ?? SCREENS[screen];
  useApplyTheme();
  useEffect(() => () => store.getState().actions.pause(), [store]);
  return (
    <div className="screen" data-screen={screen}>
      {above}
      <NotLoadedLine />
      {NAMED_SCREENS.includes(screen) ? (
        <WithNames>
          <Content />
        </WithNames>
      ) : (
        <Content />
      )}
    </div>
  );
}
