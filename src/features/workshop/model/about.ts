/** What the built-in stages are called together. Cards show it without loading a stage. */

export const aboutWorkshop = {
  title: 'Build PBFT',
  says: 'Workshop: an adversary attacks your code.',
  finished: 'You have built PBFT for one decision',
} as const;
