/** The stories of the page of rollups: their names, and how each one starts. */
import type { RollupSide } from './rollup.ts';

/** Stands beside everything that has a simulated proof. */
export const simulatedProof =
  'SIMULATED PROOF: Three provers execute the batch and sign its result. This is only sound if two of them ' +
  'are honest, whereas a real validity proof does not depend on anybody’s honesty.';

export const rollupLies = {
  'false-root': { name: 'A false result', says: 'The sequencer takes 15,000 USD from Alice.' },
  'hidden-data': { name: 'Hidden payments', says: 'The sequencer steals, and tries to hide the payments.' },
  'hidden-data-validium': {
    name: 'Hidden in a validium',
    says: 'A validium does not post its payments. Ours relies on challengers, while real ones use proofs.',
  },
  'skipped-message': {
    name: 'A skipped withdrawal',
    says: 'Alice wants her money back, but the sequencer ignores her.',
  },
  silence: {
    name: 'A silent sequencer',
    says: 'The sequencer stops while the rollup holds its users’ money.',
  },
  'outdated-judge': {
    name: 'An outdated judge',
    says: 'The replicas judge disputes with an outdated program that does not check signatures.',
  },
  'simulated-proof': {
    name: 'A proof instead of waiting',
    says: 'Alice withdraws, and everybody is honest.',
  },
  'simulated-proof-one-liar': { name: 'One prover lies', says: 'The sequencer steals, and bribes a prover.' },
  'simulated-proof-two-liars': {
    name: 'Two provers lie',
    says: 'A real proof would stop this theft, but our simulated one cannot.',
  },
} as const;

export type RollupLie = keyof typeof rollupLies;

/** How the story starts. */
export function startWords(lie: RollupLie, side: RollupSide | null): string {
  if (lie === 'skipped-message') return 'Alice wants to withdraw 5,000 USD, but the sequencer ignores her.';
  if (lie === 'silence')
    return 'Alice and Bob have 40,000 USD in the rollup when its sequencer stops working.';
  if (side === 'sequencer' && lie !== 'simulated-proof')
    return 'You have executed 1,000 payments, including a forged one in which Alice pays you 15,000 USD.';
  return 'The sequencer executes 1,000 payments and sums up the new balances in one hash, called the root.';
}

/** The story of the same run on the stage. */
export function rollupStory(lie: RollupLie, isProved: boolean): string[] {
  return [
    rollupLies[lie].says,
    isProved
      ? simulatedProof
      : 'The replicas order the requests of both sides. They only execute one of the rollup’s payments if ' +
        'a dispute has been narrowed down to it.',
    'The sequencer has account 500 and the challenger has account 600. Alice and Bob have accounts 1 and 2.',
  ];
}
