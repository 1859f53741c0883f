/** The drawn runs whose trace hashes are pinned. */
import { itRunsSeeds } from '../../../../test/support/runs/pinned.ts';

itRunsSeeds('raft');
