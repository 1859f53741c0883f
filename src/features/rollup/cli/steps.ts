/** The number of transactions that `--steps` allows in a batch. */
export const minSteps = 3;
export const maxSteps = 1_000;
export const defaultSteps = 8;
