/** Why the page does not accept a gesture in a task. */
export const REFUSALS = {
  repeated: 'You have already chosen that. Undo takes it back.',
  cutsNothing: 'That would not cut any link that still works.',
  tooMany: 'This task needs far fewer actions. Undo some of them first.',
  impossible: 'That is not possible at this point in the run. Try something else.',
} as const;
