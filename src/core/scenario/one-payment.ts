/**
 * The run on which a protocol with a ledger opens. All have the people, the network and the payment of
 * PBFT's first run, so that a change of protocol changes only the protocol.
 */
import { balances, type Commands, fixedDelay, people, transfer } from './builders.ts';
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

/** As if Pay were pressed: this payer pays the next one, through a client of their own. */
export function pay(atMs: number, payer: number, to?: number): Commands[number] {
  const row = transfer(payer, (payer % PAYERS.length) + 1, '10');
  return { atMs, do: 'submit', row, client: payer - 1, newClient: true, ...(to !== undefined && { to }) };
}
