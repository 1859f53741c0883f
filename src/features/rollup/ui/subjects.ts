/** The subjects that lead to this lab in the search. */
import type { Subject } from '../../../protocols/about.ts';
import { rollupLies } from '../text/stories.ts';

export const subjects: readonly Subject[] = [
  {
    title: 'Optimistic rollups',
    also: ['Arbitrum', 'Optimism', 'fraud proof', 'fault proof', 'bisection', 'challenge period'],
    hash: '#/rollup/spectator',
    says:
      'Arbitrum and Optimism narrow a dispute down to one machine instruction. Our rollup narrows it ' +
      'down to one payment.',
  },
  {
    title: 'ZK rollups',
    also: ['zero knowledge', 'SNARK', 'STARK', 'zkSync', 'Starknet'],
    hash: '#/rollup/spectator/simulated-proof',
    says: 'These rollups prove each result instead of waiting for a challenge. Our proof is only simulated.',
  },
  {
    title: 'Forced inclusion',
    also: ['censorship', 'escape hatch'],
    hash: '#/rollup/spectator/skipped-message',
    says: 'See what a user can do when a rollup’s sequencer ignores her withdrawal.',
  },
  ...Object.entries(rollupLies).map(([id, { name, says }]) => ({
    title: `Rollup: ${name}`,
    hash: `#/rollup/spectator/${id}`,
    says,
  })),
];
