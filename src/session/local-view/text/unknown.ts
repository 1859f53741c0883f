/** What a local view says in place of the truth. */

/** For acts, branches and events of which a replica knows nothing. */
export const unknownHere = {
  undone: 'the last action',
  redone: 'the action that was undone',
  branch: 'Not known from this seat.',
  event: 'Something happened elsewhere: not known here.',
} as const;
