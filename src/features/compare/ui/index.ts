/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: () => import('./compare-page.tsx').then((module) => module.ComparePage),
  furtherPages: {
    throughput: () => import('./steady/steady-page.tsx').then((module) => module.SteadyPage),
    choose: () => import('./choose/choose-page.tsx').then((module) => module.ChoosePage),
  },
  figures: {
    protocols: () => import('./choose/table.tsx').then((module) => module.TableFigure),
    throughput: () => import('./steady/figures.tsx').then((module) => module.ThroughputFigure),
    connections: () => import('./steady/figures.tsx').then((module) => module.ConnectionsFigure),
  },
};
