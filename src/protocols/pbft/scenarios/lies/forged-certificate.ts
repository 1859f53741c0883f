/** A VIEW-CHANGE with a forged certificate. */
import { lieScenario } from './lie-scenario.ts';

export const forgedCertificate = lieScenario({
  id: 'lie-forged-certificate',
  title: 'Lie: a forged certificate',
  story: [
    'R0 crashes, and R6 adds to its VIEW-CHANGE a certificate for a request that nobody made.',
    'It signs for others with its own key. Every replica checks the signatures and refuses the message.',
    'The other five are a quorum without it, and R1 leads.',
  ],
  replicas: 7,
  commands: [
    { atMs: 0, do: 'behave', replica: 6, as: 'forge-certificate' },
    { atMs: 70, do: 'crash', replica: 0 },
  ],
  count: 10,
  view: 1,
});
