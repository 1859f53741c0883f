/**
 * What the rollup's pages ask the engine. A story executes 1,000 payments, which is too much for the page.
 */
import '../../assembly/known.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { defineCall, type Problem, refuseOtherReplica } from '../../session/open/call.ts';
import type { OpenSession } from '../../session/open/open-session.ts';
import { playCases } from './game/cases.ts';
import type { ReplicaRoots } from './game/scene.ts';
import { type BatchStatus, batchStatusAt, replicaRootsAt } from './service/batch-status.ts';
import { paymentCosts } from './service/costs.ts';
import { createGameCache } from './service/game-cache.ts';

type Standing = BatchStatus & { readonly replicas: readonly ReplicaRoots[] };

export const service = (session: OpenSession) => {
  const { story, run } = createGameCache(1_000);
  const standing = (cursor: number, replica: ReplicaId, isLocal = false): Standing => ({
    ...batchStatusAt(session.run, session.within(cursor), replica),
    replicas: replicaRootsAt(session.run, session.within(cursor)).filter(
      ({ id }) => !isLocal || id === replica,
    ),
  });
  return {
    story: defineCall({ full: story, local: 'same' }),
    run: defineCall({ full: run, local: 'same' }),
    /** The newest batch of the open run, in the ledger of this replica. */
    standing: defineCall({
      full: (cursor: number, replica: ReplicaId): Standing | Problem => standing(cursor, replica),
      local: (view, _full, cursor, replica) =>
        refuseOtherReplica(view, replica) ?? standing(cursor, replica, true),
    }),
    cases: defineCall({ full: playCases, local: 'same' }),
    paymentCosts: defineCall({ full: paymentCosts, local: 'same' }),
  };
};
