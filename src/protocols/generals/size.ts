/**
 * How many liars a run of a given size can afford. The paper allows any m with n > 3m, but the messages of
 * OM(m) grow like n to the power of m + 1, so there is a limit.
 */
import { byzantineCluster } from '../kit/index.ts';

const maxMessages = 20_000;

/** (n − 1) + (n − 1)(n − 2) + …, with m + 1 terms. */
export function messagesOf(replicas: number, m: number): number {
  let [all, inRound] = [0, 1];
  for (let round = 1; round <= m + 1 && round < replicas; round++) {
    inRound *= replicas - round;
    all += inRound;
  }
  return all;
}

function mostFaults(replicas: number): number {
  let m = 0;
  while (m + 1 < replicas && messagesOf(replicas, m + 1) <= maxMessages) m++;
  return m;
}

/** No rule waits for a number of votes, so there is no quorum. */
export const cluster: typeof byzantineCluster = {
  ...byzantineCluster,
  faultsOf: (replicas) => Math.min(byzantineCluster.faultsOf(replicas), mostFaults(replicas)),
  quorum: () => 1,
  limit: { mostFaults, why: 'a run may send only 20,000 messages' },
};
