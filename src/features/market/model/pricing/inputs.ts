/** The inputs of the Black–Scholes model that the lab and the contract editor share, in percent a year. */
export const interestRate = 5;
export const calmVolatility = 60;
/** After the jump of the price. */
export const stressedVolatility = 85;

/** A percentage as the oracles' rows write it, such as "0.05". */
export function formatFraction(percent: number): string {
  return `${percent / 100}`;
}
