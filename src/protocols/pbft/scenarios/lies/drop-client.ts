/** A primary serves one client and ignores the other. */
import { lieScenario } from './lie-scenario.ts';

export const dropClient = lieScenario({
  id: 'lie-drop-client',
  title: 'Lie: the leader ignores a client',
  story: [
    'R0 leads. It serves client 0 at once and ignores client 1.',
    'Client 1 sends its request again to all replicas, so the followers see that it waits.',
    'They change the view, and R1 orders the request. No proof against R0 is needed.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'drop-client', client: 'c1' }],
  view: 1,
});
