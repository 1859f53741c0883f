/** Planted bug ST6: a liar shows its votes to one replica only, and no other replica passes them on. */
import { plantedInStreamlet } from '../defaults.ts';

export const noEcho = plantedInStreamlet({
  id: 'bug-no-echo',
  title: 'Bug: no echo',
  bug: 'no-echo',
  violated: 'progress',
  own: { echo: true, everyEpoch: true },
  network: { delayMs: { min: 10, max: 10 } },
  untilMs: 5000,
  story: [
    'A rule is missing: replicas do not pass on the messages that they see.',
    'R3 lies: it proposes to R0 and R1 only, and sends its votes to R0 only.',
    'R1 learns too late which chain is longest. At most two epochs in a row ' +
      'succeed, and finality needs three.',
  ],
  commands: [
    { atMs: 0, do: 'behave', replica: 3, as: 'whisper', shown: [0, 1], told: [0] },
    // The partition lasts into epoch 7, and no block is notarised before epoch 8.
    {
      atMs: 0,
      do: 'partition',
      groups: [
        [0, 1],
        [2, 3],
      ],
    },
    { atMs: 270, do: 'heal' },
  ],
});
