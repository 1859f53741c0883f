/** Captions: a gap in PBFT's log. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const gap: Commentaries = {
  'pbft-gap': {
    captions: [
      {
        on: 'start',
        say: 'Three people pay at the same time. The leader will give each payment a slot of its own.',
      },
      {
        on: 'drop',
        times: 3,
        say: 'The proposal of B for slot 2 is lost on every link. Slots 1 and 3 go ahead without it.',
      },
      {
        on: 'pbft/committed',
        replica: 3,
        times: 2,
        say:
          'C is committed in slot 3, but nobody may execute it yet. Slots are executed in order, and ' +
          'slot 2 is still open.',
      },
      {
        on: 'crash',
        say:
          'R0 crashes, so it will never send its proposal again. The backups’ timers keep running, ' +
          'because C is still waiting.',
      },
      {
        on: 'pbft/send-new-view',
        say:
          'R1 takes over, and fills slot 2 with a no-op. No report shows a prepared request there, so ' +
          'none can have been committed. C keeps slot 3.',
      },
    ],
    conclusion:
      'The no-op closed the gap, so C could be executed. B lost only its slot: its client asked ' +
      'again, and it was paid in slot 4.',
  },
};
