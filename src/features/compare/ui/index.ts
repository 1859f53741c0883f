/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: async () => (await import('./compare-page.tsx')).ComparePage,
  furtherPages: {
    throughput: async () => (await import('./steady/steady-page.tsx')).SteadyPage,
    choose: async () => (await import('./choose/choose-page.tsx')).ChoosePage,
  },
  figures: {
    protocols: async () => (await import('./choose/table.tsx')).TableFigure,
    throughput: async () => (await import('./steady/figures.tsx')).ThroughputFigure,
    connections: async () => (await import('./steady/figures.tsx')).ConnectionsFigure,
  },
};
