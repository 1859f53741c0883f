/** The limits of a card. It says what lies beyond them. */
export const limits = {
  lines: 16,
  rows: 6,
  /** The members of a list inside a row. */
  innerRows: 3,
  /** The members of one list that are read. */
  members: 256,
  /** The fields of one message that are read. */
  fields: 10_000,
  depth: 5,
  characters: 60,
  /** The search for similar messages covers this many events before and after a message was sent. */
  events: 2000,
} as const;
