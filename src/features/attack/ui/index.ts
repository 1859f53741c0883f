/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: () => import('./attack-page.tsx').then((module) => module.AttackPage),
  besideVerdicts: ({ protocol, bugs }) => ({
    text: 'Find an attack',
    hash: `#/attack?protocol=${protocol}&bug=${bugs.join() || 'none'}`,
  }),
};
