/**
 * The run on which a protocol with a ledger opens. All have the people, the network and the payment of
 * PBFT's first run, so that a change of protocol changes only the protocol.
 */
import { balances, fixedDelay, people, transfer } from './builders.ts';
import type { ScenarioSource } from './schema.ts';

export function onePayment(own: Pick<ScenarioSource, 'id' | 'title' | 'story' | 'protocol'>): ScenarioSource {
  return {
    version: 1,
    ...own,
    names: people(2),
    network: fixedDelay(20),
    workload: { opening: balances({ 1: '100', 2: '50' }), commands: [transfer(1, 2, '25')] },
    expect: { verdicts: { agreement: 'holds', progress: 'holds', 'state-root': 'holds' } },
  };
}

/** Eight people have money, so that their payments do not depend on each other. */
export const PAYERS = balances({
  1: '100',
  2: '50',
  3: '100',
  4: '100',
  5: '100',
  6: '100',
  7: '100',
  8: '100',
});

export function withPayers(run: ScenarioSource): ScenarioSource {
  return {
    ...run,
    id: `${run.protocol.id}-log`,
    names: people(PAYERS.length),
    workload: { ...run.workload, opening: PAYERS },
  };
}
