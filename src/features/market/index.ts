/** A market for options and contracts on the replicated ledger. */
import type { Feature } from '../../registry/feature.ts';
import { marketModule } from './model/ledger.ts';
import { applicationBugs, twoBrowsers } from './scenarios/application-bugs.ts';
import { tradingDay } from './scenarios/trading-day.ts';
import { haltedMarket, lyingOracles } from './scenarios/wrong-prices.ts';

export const market: Feature = {
  id: 'market',
  paths: ['contracts', 'collateral'],
  order: 10,
  isLab: true,
  ledger: marketModule,
  hasNarrator: true,
  hasPhrases: true,
  figures: ['prices', 'books', 'debt', 'margin', 'waterfall', 'fund', 'proofs', 'totals', 'path'],
  featured: ['trading-day'],
  scenarios: [tradingDay, haltedMarket, lyingOracles, ...applicationBugs, twoBrowsers],
  captions: () => import('./scenarios/captions.ts'),
  questions: () => import('./scenarios/questions.ts'),
};
