/** Planted bug PB6: nobody lies, but the second view change does not report a decided request. */
import { plantedInPbft } from '../defaults.ts';

export const certificatesForgotten = plantedInPbft({
  id: 'bug-certificates-forgotten',
  title: 'Bug: a certificate is reported only once',
  bug: 'certificates-forgotten',
  violated: 'agreement',
  also: ['pbft/newview-preserves'],
  story: [
    'A rule is missing: a replica forgets what it has prepared as soon as a VIEW-CHANGE has said it.',
    'Only R0 decides slot 1, and it is cut off. R1’s NEW-VIEW would keep ' + 'the decision, but it is lost.',
    'The second view change no longer reports the certificate, so slot 1 gets another request. Nobody lies.',
  ],
  commands: [
    // Replica 2, the primary of view 2, receives the two proposals in the other order.
    { atMs: 15, do: 'delay', message: 'r0>2#1', byMs: 5 },
    // Replica 0 receives the COMMITs of 1, 2 and 3. The others receive too few.
    { atMs: 28, do: 'cut', from: 0, to: 1 },
    { atMs: 28, do: 'cut', from: 0, to: 2 },
    { atMs: 28, do: 'cut', from: 0, to: 3 },
    { atMs: 28, do: 'cut', from: 1, to: 2 },
    { atMs: 28, do: 'cut', from: 2, to: 3 },
    { atMs: 28, do: 'cut', from: 3, to: 1 },
    { atMs: 415, do: 'heal' },
    { atMs: 415, do: 'partition', groups: [[1, 2, 3], [0]] },
    // Replicas 2 and 3 receive nothing from the primary of view 1.
    { atMs: 425, do: 'cut', from: 1, to: 2 },
    { atMs: 425, do: 'cut', from: 1, to: 3 },
    { atMs: 825, do: 'mend', from: 1, to: 2 },
    { atMs: 825, do: 'mend', from: 1, to: 3 },
    { atMs: 3000, do: 'heal' },
  ],
});
