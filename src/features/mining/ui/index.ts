/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: () => import('./mining-page.tsx').then((module) => module.MiningPage),
};
