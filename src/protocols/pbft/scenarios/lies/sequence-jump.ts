/** A primary proposes slots above the high watermark. */
import { lieScenario } from './lie-scenario.ts';

export const sequenceJump = lieScenario({
  id: 'lie-sequence-jump',
  title: 'Lie: slots beyond the window',
  story: [
    'R0 leads and gives its requests slots beyond the window that the last checkpoint allows.',
    'Every follower refuses such a proposal. Otherwise a liar could fill its memory.',
    'Nothing is ordered until the timers run out and R1 leads.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'sequence-jump' }],
  view: 1,
});
