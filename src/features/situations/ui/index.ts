/** What this feature adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  screens: {
    situation: {
      under: 'learn',
      help: 'experiment/situations',
      load: () => import('./situation-screen.tsx').then((module) => module.SituationScreen),
    },
  },
};
