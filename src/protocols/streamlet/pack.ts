/** Bundles the definition, scenarios and metadata of Streamlet. */

import { definePack } from '../pack.ts';
import { streamlet as definition } from './index.ts';
import { plantedBugs } from './scenarios/bugs.ts';
import { opening, payment } from './scenarios/payment.ts';
import { scenarios } from './scenarios/runs.ts';

export const streamlet = definePack({
  order: 2,
  definition,
  scenarios: [...scenarios, payment, opening],
  opensOn: opening.id,
  lookAlike: payment.id,
  featured: [opening.id, 'streamlet-first'],
  shownBy: { finality: 'streamlet-short-chain', liars: 'streamlet-fork' },
  plantedBugs,
  timing: ({ deltaMs, timerMs = 2 * deltaMs }) => ({
    own: { epochMs: timerMs },
    shortTimer: { name: 'epoch', ms: timerMs },
    remark: 'Streamlet works in epochs of fixed length: here twice the time of the slowest message.',
  }),
  // It waits for a quorum, so under a cut it shows nothing new.
  underCut: false,
  formulas: {
    messages: 'n² − 1',
    besides: 'echoes',
    messagesAt: (n) => n * n - 1,
    delays: '2–3 epochs',
    source: 'Chan and Shi 2020, §1',
  },
  questions: () => import('./scenarios/questions.ts'),
});
