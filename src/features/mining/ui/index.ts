/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { LabUi } from '../../../app/routes/labs.ts';

export const ui: LabUi = {
  page: async () => (await import('./mining-page.tsx')).MiningPage,
};
