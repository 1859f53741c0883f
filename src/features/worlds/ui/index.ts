/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: () => import('./worlds-page.tsx').then((module) => module.WorldsPage),
  figures: {
    worlds: () => import('./worlds.tsx').then((module) => module.WorldsFigure),
    vectors: () => import('./vectors.tsx').then((module) => module.VectorsFigure),
  },
};
