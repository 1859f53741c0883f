/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: () => import('./map-page.tsx').then((module) => module.MapPage),
};
