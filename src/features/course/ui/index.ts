/** What this feature adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';
import { ROOT } from '../../../app/routes/root.ts';
import { FIRST_LESSON } from '../path/model/first-lesson.ts';
import { SAVED_PROGRESS } from '../path/ui/saved-work.ts';

export const ui: FeatureUi = {
  screens: {
    home: {
      address: ROOT,
      namesReplicas: true,
      next: `#/lesson/${FIRST_LESSON.id}`,
      load: () => import('../home/ui/home.tsx').then((module) => module.Home),
    },
    learn: {
      bar: { title: 'Learn', order: 10, marks: ['protocol', 'terms'] },
      help: 'learn/course',
      saves: { ...SAVED_PROGRESS, advice: 'export your progress below before you leave.' },
      isMailed: true,
      load: () => import('../pages/ui/learn-screen.tsx').then((module) => module.LearnScreen),
    },
    lesson: {
      address: /^#\/lesson(\/.|\?)/,
      under: 'learn',
      help: 'learn/course',
      namesReplicas: true,
      saves: SAVED_PROGRESS,
      isMailed: true,
      load: () => import('../pages/ui/lesson-screen.tsx').then((module) => module.LessonScreen),
    },
    course: {
      under: 'learn',
      help: 'learn/course',
      saves: SAVED_PROGRESS,
      isMailed: true,
      load: () => import('../pages/ui/course-screen.tsx').then((module) => module.CourseScreen),
    },
    figure: {
      address: /^#\/figure(\/.|\?)/,
      under: 'learn',
      help: 'learn/figures',
      load: () => import('../figures/ui/figure-screen.tsx').then((module) => module.FigureScreen),
    },
    challenges: {
      bar: { title: 'Challenges', order: 20 },
      help: 'learn/course',
      saves: SAVED_PROGRESS,
      isMailed: true,
      load: () => import('../pages/ui/challenges-screen.tsx').then((module) => module.ChallengesScreen),
    },
    challenge: {
      address: /^#\/challenge(\/.|\?)/,
      under: 'challenges',
      help: 'learn/course',
      namesReplicas: true,
      saves: SAVED_PROGRESS,
      isMailed: true,
      load: () => import('../challenges/ui/challenge-screen.tsx').then((module) => module.ChallengeScreen),
    },
  },
};
