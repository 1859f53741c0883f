/** Bundles the definition, scenarios and metadata of HotStuff. */
import { definePack } from '../pack.ts';
import { hotstuff as definition } from './index.ts';
import { bugs } from './scenarios/bugs.ts';
import { endlessRun } from './scenarios/endless.ts';
import { fullPipeline } from './scenarios/full-pipeline.ts';
import { opening, payment } from './scenarios/payment.ts';
import { runs } from './scenarios/runs.ts';

export const hotstuff = definePack({
  order: 7,
  definition,
  hasLocks: true,
  scenarios: [...runs, endlessRun, payment, opening, fullPipeline],
  opensOn: opening.id,
  lookAlike: payment.id,
  featured: [opening.id, 'hotstuff-first'],
  shownBy: { finality: 'hotstuff-lock-holds', liars: 'hotstuff-fork' },
  conditions: () => import('./conditions.ts'),
  plantedBugs: bugs,
  storedRuns: () => import('./scenarios/stored-runs.ts'),
  endlessRuns: {
    [endlessRun.id]: 'seven replicas, two liars and one view for each leader',
  },
  formulas: {
    messages: '2(n − 1)',
    messagesAt: (n) => 2 * (n - 1),
    delays: 7,
    source: 'Yin et al. 2019, §5',
  },
  // It waits for a quorum, so under a cut it shows nothing new.
  underCut: false,
  underLoad: { isFeatured: true },
  questions: () => import('./scenarios/questions.ts'),
});
