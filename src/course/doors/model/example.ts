/** The run with which Teach shows notes, figures and links. `at` is the event in which its leader crashes. */
const at = 147;

export const EXAMPLE = {
  protocol: 'pbft',
  scenario: 'primary-crash',
  at,
  notes: [
    { cursor: at, text: 'The leader has crashed. What happens to its last proposal?', cue: true },
    { cursor: 180, text: 'The client does not know of the crash. Who will notice it?', cue: true },
  ],
};
