/** A description of protocols for tests that do not need the registry. */

import { declaration } from '../../src/assembly/ledger-modules.ts';
import { byzantineCluster } from '../../src/core/kernel/cluster.ts';
import type { Known } from '../../src/core/scenario/types.ts';

const side = { kind: 'side', says: 'Who is told what.' } as const;

export const knownForTests: Known = {
  application: declaration,
  protocols: {
    pbft: {
      cluster: byzantineCluster,
      behaviours: ['silent', 'equivocate', 'wrong-digest'],
      lies: { equivocate: { a: side, b: side } },
      bugs: ['skip-prepare', 'weak-commit'],
    },
  },
};

/** The smallest valid scenario. */
export const leastScenario = { version: 1, id: 'x', protocol: { id: 'pbft', replicas: 4 } };
