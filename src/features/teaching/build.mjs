/** What teaching adds to the page's build: what a first visit of Teach loads. */
import { list } from '../../../scripts/page/first-visits.mjs';

/** @type {import('../../../scripts/page/features.mjs').FeatureBuild} */
export const build = {
  listVisits: () => [list('#/teach', [], { page: ['src/features/teaching/pages/ui/teach-screen.tsx'] })],
};
