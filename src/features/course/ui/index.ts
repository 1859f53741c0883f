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
      load: async () => (await import('../home/ui/home.tsx')).Home,
    },
    learn: {
      bar: { title: 'Learn', order: 10, marks: ['protocol', 'terms'] },
      help: 'learn/course',
      saves: { ...SAVED_PROGRESS, advice: 'export your progress below before you leave.' },
      load: async () => (await import('../pages/ui/learn-screen.tsx')).LearnScreen,
    },
    lesson: {
      address: /^#\/lesson(\/.|\?)/,
      under: 'learn',
      help: 'learn/course',
      namesReplicas: true,
      saves: SAVED_PROGRESS,
      load: async () => (await import('../pages/ui/lesson-screen.tsx')).LessonScreen,
    },
    course: {
      under: 'learn',
      help: 'learn/course',
      saves: SAVED_PROGRESS,
      load: async () => (await import('../pages/ui/course-screen.tsx')).CourseScreen,
    },
    figure: {
      address: /^#\/figure(\/.|\?)/,
      under: 'learn',
      help: 'learn/figures',
      load: async () => (await import('../figures/ui/figure-screen.tsx')).FigureScreen,
    },
    challenges: {
      bar: { title: 'Challenges', order: 20 },
      help: 'learn/course',
      saves: SAVED_PROGRESS,
      load: async () => (await import('../pages/ui/challenges-screen.tsx')).ChallengesScreen,
    },
    challenge: {
      address: /^#\/challenge(\/.|\?)/,
      under: 'challenges',
      help: 'learn/course',
      namesReplicas: true,
      saves: SAVED_PROGRESS,
      load: async () => (await import('../challenges/ui/challenge-screen.tsx')).ChallengeScreen,
    },
  },
};
