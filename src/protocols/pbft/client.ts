/**
 * A PBFT client (OSDI'99 §4.1, §5.1) sends its request to the presumed primary, and then to all replicas. It
 * accepts a result after f + 1 final replies, or after q replies of which the tentative ones are from one
 * view. A view change may have rolled back tentative replies of earlier views.
 */
import {
  type AcceptedResult,
  type ClientRule,
  leaderFirst,
  type PropertyConfig,
  primaryOf,
  type Reply,
  thresholdOf,
  weakQuorum,
} from '../kit/index.ts';
import { configuredQuorum } from './options.ts';
import { firstOfEachSigner } from './ordering/votes.ts';
import { isPlanted } from './rules.ts';
import { type Cluster, finalRepliesNeeded } from './turn.ts';

export const pbftClient: ClientRule = {
  // If no leader numbers the requests, even the first attempt goes to all.
  targets: (attempt, leader, replicas, bugs) =>
    leaderFirst(bugs && isPlanted({ bugs }, 'no-pre-prepare') ? 1 : attempt, leader, replicas),
  accept(replies, config, bugs) {
    const cluster = { ...config, bugs };
    if (replies.length < finalRepliesNeeded(cluster)) return null;
    for (const { result, view } of replies) {
      const equal = firstOfEachSigner(replies.filter((reply) => reply.result === result));
      const final = equal.filter((reply) => !reply.tentative);
      if (final.length >= finalRepliesNeeded(cluster)) return acceptedResult(final, config);
      const prepared = equal.filter((reply) => !reply.tentative || reply.view === view);
      if (prepared.length >= tentativeNeeded(cluster)) return acceptedResult(prepared, config);
    }
    return null;
  },
};

/**
 * Of q replicas, at least one honest one takes part in every later view change, so the request is proposed
 * for its slot again. A final reply counts like a tentative one: either its sender is honest and the result
 * is decided, or the sender is one of the f faulty replicas that q allows for.
 */
export function tentativeNeeded(cluster: Cluster): number {
  // A tentative reply says what a COMMIT says: that its sender is prepared.
  let needed = thresholdOf(cluster, 'commitQuorum', configuredQuorum(cluster));
  if (isPlanted(cluster, 'weak-tentative-quorum')) needed = weakQuorum(cluster.faults);
  const { commitQuorum, replyThreshold } = cluster.options?.own ?? {};
  return commitQuorum || replyThreshold ? Math.max(needed, finalRepliesNeeded(cluster)) : needed;
}

/**
 * At least one honest replica has reached the (f + 1)th highest view. Its primary is asked next. A client
 * that believes fewer replies takes the lowest of their views.
 */
function acceptedResult(equal: readonly Reply[], { replicas, faults }: PropertyConfig): AcceptedResult {
  const views = equal.map((reply) => reply.view).sort((a, b) => b - a);
  return {
    result: equal[0]?.result ?? '',
    leader: primaryOf(views[faults] ?? views.at(-1) ?? 0, replicas),
    voters: equal.map((reply) => reply.replica).sort((a, b) => a - b),
  };
}
