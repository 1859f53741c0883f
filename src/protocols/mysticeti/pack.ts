/** Bundles the definition, scenarios and metadata of Mysticeti. */
import { definePack } from '../pack.ts';
import { mysticeti as definition } from './index.ts';
import { mysticetiBugs } from './scenarios/bugs.ts';
import { opening, payment } from './scenarios/payment.ts';
import { mysticetiRuns } from './scenarios/runs.ts';

export const mysticeti = definePack({
  order: 9.1,
  definition,
  scenarios: [...mysticetiRuns, payment, opening],
  opensOn: opening.id,
  lookAlike: payment.id,
  featured: [opening.id, 'mysticeti-first'],
  plantedBugs: mysticetiBugs,
  formulas: {
    messages: 'n(n − 1)',
    messagesAt: (n) => n * (n - 1),
    delays: 3,
    source: 'Babel et al. 2025, §II-C and §III-B',
  },
  timing: ({ timeoutMs }) => ({
    own: { timeoutMs },
    remark: 'The first leader carries the first payment. Other blocks take one or two delays more.',
  }),
  // It waits for a quorum, so under a cut it shows nothing new.
  underCut: false,
  underLoad: {
    isFeatured: true,
    uneven: 'Its DAG orders in bursts, so the rate varies.',
    handicap: 'In this simulator, other replicas repeat a request whose block is slow, which adds copies.',
  },
  shownBy: { finality: 'mysticeti-anchor', liars: 'mysticeti-fork' },
  questions: () => import('./scenarios/questions.ts'),
});
