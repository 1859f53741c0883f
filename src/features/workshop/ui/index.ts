/** What this feature adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';
import { SAVED_DRAFTS } from '../../course/path/ui/saved-work.ts';

export const ui: FeatureUi = {
  screens: {
    workshop: {
      under: 'learn',
      help: 'learn/workshop',
      saves: SAVED_DRAFTS,
      load: () => import('./workshop-screen.tsx').then((module) => module.WorkshopScreen),
    },
  },
};
