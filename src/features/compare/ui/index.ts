/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { LabUi } from '../../../app/routes/labs.ts';

export const ui: LabUi = {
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
