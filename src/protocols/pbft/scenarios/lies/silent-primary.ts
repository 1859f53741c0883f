/** A primary sends nothing, which the others cannot tell from a crash. */
import { lieScenario } from './lie-scenario.ts';

export const silentPrimary = lieScenario({
  id: 'lie-silent-primary',
  title: 'Lie: the leader says nothing',
  story: [
    'R0 leads and is silent. The others cannot tell whether it has crashed or lies.',
    'The clients ask all replicas, the followers get no proposal, and their timers run out.',
    'One view change later R1 leads, and every request is ordered there.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'silent' }],
  view: 1,
});
