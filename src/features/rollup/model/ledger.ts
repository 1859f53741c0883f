/** The rollup as a ledger module: what the main ledger executes for it. */
import type { LedgerModule } from '../../../core/ledger/module.ts';
import type { Encoded } from '../../../core/ledger/operation.ts';
import { attesting, finalising, posting, starting, ticking } from './bridge/rows/batches.ts';
import { answering, challenging, halving, proving, refuting, resolving } from './bridge/rows/disputes.ts';
import { claiming, entering, escaping, forcing, refunding } from './bridge/rows/money.ts';
import { startFromNothing } from './play/people.ts';

const operations: readonly Encoded[] = [
  starting,
  entering,
  forcing,
  posting,
  challenging,
  halving,
  answering,
  proving,
  refuting,
  resolving,
  finalising,
  claiming,
  escaping,
  refunding,
  attesting,
  ticking,
];

export const rollupModule: LedgerModule = {
  id: 'rollup',
  operations: operations.map((operation) => ({
    ...operation,
    declared: { ...operation.declared, byProgram: true },
  })),
  // A batch may hold trades, and no row of the main ledger shows that.
  startsWith: ['market'],
  workloads: {
    rollup: () => startFromNothing('current'),
    'rollup-old-judge': () => startFromNothing('outdated'),
  },
  loadRules: () => import('./bridge/rollup.ts').then((module) => module.addRollup),
  loadAudit: () => import('./audit.ts').then((module) => module.audit),
};
