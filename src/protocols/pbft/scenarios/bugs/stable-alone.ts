/** Planted bug PB15: a stable checkpoint lacks its proof, so VIEW-CHANGEs that name it are refused. */
import { plantedInPbft } from '../defaults.ts';

export const stableAlone = plantedInPbft({
  id: 'bug-stable-alone',
  title: 'Bug: one CHECKPOINT makes a checkpoint stable',
  bug: 'stable-alone',
  violated: 'progress',
  untilMs: 60_000,
  story: [
    'A rule is missing: a replica deletes its log after its own CHECKPOINT, without those of others.',
    'After the checkpoint at slot 4 the leader crashes while a request waits.',
    'The VIEW-CHANGEs name a checkpoint with too few signatures, so every replica refuses them for ever.',
  ],
  workload: { source: 'builtin:transfers', everyMs: 50, count: 6 },
  commands: [{ atMs: 230, do: 'crash', replica: 0 }],
});
