/** Planted bug PB7: no new view proposes slot 1 again, so the later slots wait for ever. */
import { plantedInPbft } from '../defaults.ts';

export const gapsUnfilled = plantedInPbft({
  id: 'bug-gaps-unfilled',
  title: 'Bug: a gap in the log stays',
  bug: 'gaps-unfilled',
  violated: 'progress',
  untilMs: 60_000,
  story: [
    'A rule is missing: a NEW-VIEW leaves out the slots for which nobody has a certificate.',
    'The leader’s first proposal is lost on every link. Its second one is prepared, and then it crashes.',
    'Every later view proposes slot 2 again but nothing for slot 1, so no request is ever executed.',
  ],
  commands: [
    { atMs: 15, do: 'drop', message: 'r0>1#1' },
    { atMs: 15, do: 'drop', message: 'r0>2#1' },
    { atMs: 15, do: 'drop', message: 'r0>3#1' },
    // Otherwise the primary would send the lost proposal again.
    { atMs: 16, do: 'crash', replica: 0 },
  ],
});
