/** A primary delays its proposals as long as it can without a timeout. */
import { lieScenario } from './lie-scenario.ts';

export const slowPrimary = lieScenario({
  id: 'lie-slow-primary',
  title: 'Lie: the leader is as slow as it may be',
  story: [
    'R0 leads and delays each proposal by three quarters of the others’ timeout.',
    'The timers never run out, and every message is correct, so nobody can suspect it.',
    'PBFT stays safe and live, but a request takes four times as long. This weakness is well known.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'slow-primary' }],
});
