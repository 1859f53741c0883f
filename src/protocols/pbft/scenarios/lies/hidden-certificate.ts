/** A VIEW-CHANGE leaves out what its sender has prepared. */
import { lieScenario } from './lie-scenario.ts';

export const hiddenCertificate = lieScenario({
  id: 'lie-hidden-certificate',
  title: 'Lie: a hidden certificate',
  story: [
    'R0 crashes while requests are in flight, and R6 hides the certificates that it holds.',
    'A quorum had prepared each decided request, and two quorums always share an honest replica.',
    'So another VIEW-CHANGE carries the certificate, and no decision is lost.',
  ],
  replicas: 7,
  commands: [
    { atMs: 0, do: 'behave', replica: 6, as: 'hide-certificate' },
    { atMs: 70, do: 'crash', replica: 0 },
  ],
  count: 10,
  view: 1,
});
