/** Measurements as lines of one table: name, value, unit, and what was aimed at. */

export interface Figure {
  readonly name: string;
  readonly value: number | string;
  readonly unit: string;
  readonly aim: string;
}
