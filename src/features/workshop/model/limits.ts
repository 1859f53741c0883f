/** The limits of a stage's file, and of the runs that judge a student's code. */
export const limits = {
  fileCharacters: 100_000,
  titleCharacters: 80,
  successCharacters: 400,
  replicas: 5,
  attacks: 40,
  /** Of one stored attack. */
  steps: 60,
  inputs: 16,
  view: 1_000,
  /** How deep messages may lie inside each other. */
  depth: 4,
  delay: 10,
  budget: 100_000,
  usualBudget: 1_000,
  /** The default in a stage with `replicas:`. Mistakes that need several leader changes take more runs. */
  largeBudget: 5_000,
  /** The search for stalls adds this share to the budget. */
  stallShare: 0.25,
  /** A diagram draws at most this many events. */
  events: 3_000,
  /** A search that does not judge termination lets no timer run out from this view on. */
  lastView: 8,
  /** A stalled run is drawn up to the first moment, or for the second number after its last decision. */
  stalledMoments: 7,
  afterDecision: 4,
  /** It is also drawn up to the step that went wrong, if that comes by this moment. */
  blamedMoments: 20,
} as const;
