/** What this feature adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';
import { SAVED_DRAFTS, SAVED_PROGRESS } from '../../course/path/ui/saved-work.ts';

export const ui: FeatureUi = {
  screens: {
    teach: {
      bar: { title: 'Teach', order: 50 },
      help: 'teach/classroom',
      load: () => import('../pages/ui/teach-screen.tsx').then((module) => module.TeachScreen),
    },
    write: {
      under: 'teach',
      help: 'teach/writing',
      saves: SAVED_DRAFTS,
      load: () => import('../editor/ui/write-screen.tsx').then((module) => module.WriteScreen),
    },
    assign: {
      under: 'teach',
      help: 'teach/homework',
      isMailed: true,
      load: () => import('../sites/ui/assign-screen.tsx').then((module) => module.AssignScreen),
    },
    homework: {
      under: 'challenges',
      help: 'learn/course',
      namesReplicas: true,
      saves: SAVED_PROGRESS,
      load: () => import('../banks/ui/homework-screen.tsx').then((module) => module.HomeworkScreen),
    },
    grade: {
      address: /^#\/teach\/grade\b/,
      under: 'teach',
      help: 'teach/grading',
      namesReplicas: true,
      load: () => import('../grading/ui/grade-screen.tsx').then((module) => module.GradeScreen),
    },
    embed: {
      address: /^#\/teach\/embed\/?(\?|$)/,
      under: 'teach',
      help: 'teach/embeds',
      load: () => import('../pages/ui/embed-screen.tsx').then((module) => module.EmbedScreen),
    },
    slides: {
      address: /^#\/teach\/slides\b/,
      under: 'teach',
      load: () => import('../decks/ui/ready-deck-screen.tsx').then((module) => module.ReadyDeckScreen),
    },
    quiz: {
      address: /^#\/teach\/quiz\/?(\?|$)/,
      under: 'teach',
      help: 'teach/quizzes',
      load: () => import('../quiz/ui/quiz-screen.tsx').then((module) => module.QuizScreen),
    },
  },
};
