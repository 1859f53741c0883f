/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: async () => (await import('./rollup-page.tsx')).RollupPage,
  figures: {
    dispute: async () => (await import('./dispute-figure.tsx')).DisputeFigure,
    unwatched: async () => (await import('./dispute-figure.tsx')).UnwatchedFigure,
  },
};
