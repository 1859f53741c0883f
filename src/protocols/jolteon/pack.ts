/** Bundles the definition, scenarios and metadata of Jolteon. */
import { definePack } from '../pack.ts';
import { jolteon as definition } from './index.ts';
import { bugs } from './scenarios/bugs.ts';
import { opening, payment } from './scenarios/payment.ts';
import { runs } from './scenarios/runs.ts';

export const jolteon = definePack({
  order: 8,
  definition,
  scenarios: [...runs, payment, opening],
  opensOn: opening.id,
  lookAlike: payment.id,
  featured: [opening.id, 'jolteon-first'],
  shownBy: { finality: 'jolteon-proof-holds', liars: 'jolteon-fork' },
  conditions: () => import('./conditions.ts'),
  plantedBugs: bugs,
  storedRuns: () => import('./scenarios/stored-runs.ts'),
  formulas: {
    messages: '2(n − 1)',
    messagesAt: (n) => 2 * (n - 1),
    delays: 5,
    source: 'Gelashvili et al. 2022, §3',
  },
  // It waits for a quorum, so under a cut it shows nothing new.
  underCut: false,
  questions: () => import('./scenarios/questions.ts'),
});
