/** Planted bug PB9: a client accepts the first reply, which is a lie. */
import { plantedInPbft } from '../defaults.ts';

export const firstReplyTaken = plantedInPbft({
  id: 'bug-first-reply-taken',
  title: 'Bug: the client believes one reply',
  bug: 'first-reply-taken',
  violated: 'pbft/client-sound',
  story: [
    'A rule is missing: a client believes the first reply.',
    'R0 orders and executes correctly, but lies to the clients about the result.',
    'Its reply arrives first. With the rule in place, a client waits for two equal replies.',
  ],
  commands: [
    {
      atMs: 0,
      do: 'behave',
      replica: 0,
      as: 'tell',
      lies: [{ type: 'REPLY', times: 2, versions: [{ to: [], edits: { result: 'invented' } }] }],
    },
  ],
});
