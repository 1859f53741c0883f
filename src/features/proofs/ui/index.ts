/** What this feature adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  screens: {
    proof: {
      under: 'learn',
      help: 'learn/proofs',
      load: () => import('./proof-screen.tsx').then((module) => module.ProofScreen),
    },
  },
};
