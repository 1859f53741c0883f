/**
 * Stories about a rollup: as scenarios whose rows any replicas can order, and as a table of what they cost.
 */
import { ledgerModules } from '../../../assembly/ledger-modules.ts';
import { usdText } from '../../../core/kernel/assets.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import type { people } from '../model/play/people.ts';
import { rollupRun } from '../model/play/scenario.ts';
import { isProved, opening, play, stories } from '../model/play/scripts.ts';
import { simulatedProof } from '../text/stories.ts';

export const storyNames: readonly string[] = Object.keys(stories);

/** Signatures in the rows belong to the keys of this seed. */
const seed = 42;

export function storyScenario(name: string, steps: number, protocol = 'pbft'): ScenarioSource {
  const { localLedger } = play(createSimulated(seed), stories[name] ?? {}, steps, ledgerModules);
  const story = isProved(stories[name]) ? [simulatedProof] : [];
  return rollupRun(
    { id: `rollup-${name}`, story, seed, opening, rows: localLedger.rows.map(({ row }) => row) },
    protocol,
  );
}

/** Amounts are in USD, as decimal text. */
export interface ScriptCost {
  readonly story: string;
  /** What each one has more than at the start. */
  readonly gains: Readonly<Record<keyof typeof people, string>>;
  readonly burned: string;
  /** How long it took on the main ledger. */
  readonly ticks: number;
}

export function storyCosts(steps: number): readonly ScriptCost[] {
  return Object.entries(stories).map(([story, plot]) => {
    const { localLedger, gains, burned } = play(createSimulated(seed), plot, steps, ledgerModules);
    const inUsd = (amount: bigint) => usdText(amount).replace(/\.?0+$/, '');
    const { sequencer, watcher, alice, bob } = gains;
    return {
      story,
      gains: {
        sequencer: inUsd(sequencer),
        watcher: inUsd(watcher),
        alice: inUsd(alice),
        bob: inUsd(bob),
      },
      burned: inUsd(burned),
      ticks: localLedger.rows.length,
    };
  });
}
