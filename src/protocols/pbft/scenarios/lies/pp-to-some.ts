/** A primary sends its PRE-PREPAREs to q − 1 backups only. */
import { safeAndLive } from '../../../../core/scenario/expectations.ts';
import { lieScenario } from './lie-scenario.ts';

export const ppToSome = lieScenario({
  id: 'lie-pp-to-some',
  title: 'Lie: one follower hears no proposal',
  story: [
    'R0 leads and sends its proposals to R1 and R2 only, which is enough for a quorum.',
    'The other replicas notice nothing: each request commits as fast as without the lie.',
    'R3 receives votes for a request that it never saw. It asks for the request and executes it.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'pp-to-some' }],
  until: { quiet: false, ms: 2_000 },
  expect: { verdicts: { ...safeAndLive, 'catch-up': 'holds' }, commits: 6, view: 0 },
});
