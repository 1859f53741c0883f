/** Bundles the definition, scenarios and metadata of Simplex. */
import { definePack } from '../pack.ts';
import { simplex as definition } from './index.ts';
import { simplexBugs } from './scenarios/bugs.ts';
import { opening, payment } from './scenarios/payment.ts';
import { simplexRuns } from './scenarios/runs.ts';

export const simplex = definePack({
  order: 9,
  definition,
  scenarios: [...simplexRuns, payment, opening],
  opensOn: opening.id,
  lookAlike: payment.id,
  featured: [opening.id, 'simplex-first'],
  shownBy: { finality: 'simplex-final-stays', liars: 'simplex-fork' },
  plantedBugs: simplexBugs,
  formulas: {
    messages: '(3n + 1)(n − 1)',
    messagesAt: (n) => (3 * n + 1) * (n - 1),
    delays: 3,
    source: 'Chan and Pass 2023, §2.1 and Lemma 3.5',
  },
  timing: ({ deltaMs, timeoutMs }) => ({ own: { deltaMs: Math.max(deltaMs, Math.ceil(timeoutMs / 3)) } }),
  // It waits for a quorum, so under a cut it shows nothing new.
  underCut: false,
  underLoad: { handicap: 'This simulator’s CERT repeats the block, which costs up to half of the rate.' },
  questions: () => import('./scenarios/questions.ts'),
});
