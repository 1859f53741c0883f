/** Bundles the definition, scenarios and metadata of Gasper. */
import { definePack } from '../pack.ts';
import { gasper as definition } from './index.ts';
import { gasperBugs } from './scenarios/bugs.ts';
import { opening, payment } from './scenarios/payment.ts';
import { gasperRuns } from './scenarios/runs.ts';

export const gasper = definePack({
  order: 9.2,
  definition,
  scenarios: [...gasperRuns, payment, opening],
  opensOn: opening.id,
  lookAlike: payment.id,
  featured: [opening.id, 'gasper-first'],
  plantedBugs: gasperBugs,
  shownBy: { finality: 'gasper-first', liars: 'gasper-double-vote', network: 'gasper-cut' },
  final: 'later',
  formulas: {
    messages: '(n + 4)(n − 1) / 4',
    messagesAt: (n) => ((n + 4) * (n - 1)) / 4,
    delays: '8–11 slots',
    source: 'derived from Buterin et al. 2020, §4.3 and §4.5, with 4 slots in an epoch',
  },
  // The first two epochs justify nothing, so a payment waits until they are over.
  timing: ({ deltaMs, timerMs = Math.ceil(6 * deltaMs) }) => ({
    own: { slotMs: timerMs, leaders: 'rotation' },
    shortTimer: { name: 'slot', ms: timerMs },
    readyAfterMs: 8 * timerMs,
    remark: 'Gasper is scaled down to 4 slots in an epoch. A slot lasts six times the slowest message.',
  }),
  underCut: {
    own: { slotMs: 1_000, leaders: 'rotation' },
    remark: 'Until then a payment is tentative. An epoch has only 4 slots here.',
    tentative: { from: 'gasper/tentative', until: 'gasper/dropped' },
  },
  questions: () => import('./scenarios/questions.ts'),
});
