/** The test of a checkpoint as the stage draws it. */
import type { Reason, Slot } from '../../kit/index.ts';
import type { Checkpoint } from '../messages.ts';
import { distinctSigners } from '../ordering/reasons.ts';
import { type Cluster, quorumOf } from '../turn.ts';

/** A quorum has signed another state than the one that this replica has computed. */
export function explainDiverged(cluster: Cluster, slot: Slot, proof: readonly Checkpoint[]): Reason {
  const note = `after slot ${slot}`;
  return {
    parts: [
      {
        form: 'count',
        label: 'Equal state hashes',
        voters: distinctSigners(proof),
        needed: quorumOf(cluster),
      },
      {
        form: 'comparison',
        left: { text: 'its own hash', note },
        relation: '≠',
        right: { text: 'their hash', note },
      },
    ],
    outcome: 'fetches the state of the quorum',
  };
}
