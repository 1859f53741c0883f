/**
 * The clearing house at work. The default has the numbers of the worked example in
 * src/features/market/test/vectors/margin.json.
 */
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const tradingDay: ScenarioSource = {
  version: 1,
  id: 'trading-day',
  title: 'A trader cannot pay',
  story: [
    'Account 1004 has promised to sell ten bitcoins at 66,000 USD each, and it has none. It must buy them.',
    'Overnight they rise to 78,000 USD. It cannot pay, and others in the guarantee fund pay 35,530.14 USD.',
    'The next morning other options expire. Everybody who lost pays, and then each winner is paid once.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 20, max: 20 } },
  workload: { source: 'builtin:trading-day', everyMs: 50 },
  expect: { verdicts: safeAndLive, commits: 200, view: 0 },
};
