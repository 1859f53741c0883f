/** What this feature adds to the page. The first visit loads this file, so the rest comes with `import()`. */

import type { FeatureUi } from '../../../app/routes/features.ts';
import { SAVED_PROGRESS } from '../../course/path/ui/saved-work.ts';

export const ui: FeatureUi = {
  screens: {
    practice: {
      under: 'learn',
      help: 'learn/practice',
      saves: SAVED_PROGRESS,
      load: () => import('./practice-screen.tsx').then((module) => module.PracticeScreen),
    },
  },
};
