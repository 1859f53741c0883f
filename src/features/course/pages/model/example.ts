/** The runs that Teach and the glossary link to. */

/** The event in which the leader of Teach's run crashes. */
const at = 147;

export const EXAMPLE = {
  protocol: 'pbft',
  scenario: 'primary-crash',
  lecture: 'crash-lie-fork',
  at,
  notes: [
    { cursor: at, text: 'The leader has crashed. What happens to its last proposal?', cue: true },
    { cursor: 180, text: 'The client does not know of the crash. Who will notice it?', cue: true },
  ],
};

/** The words of the glossary that no lesson shows. */
export const OUTSIDE_LESSONS = [
  { title: 'seed', protocol: 'pbft', scenario: 'lossy-network', query: 'seed=7&at=60' },
];
