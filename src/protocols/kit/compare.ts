/** Compares two numbers for a reason. */
import type { Comparison, Operand } from '../../core/kernel/shown/reason.ts';

/** One side of a comparison of numbers. */
export interface Counted extends Omit<Operand, 'text'> {
  readonly number: number;
}

/**
 * The comparison of two numbers of one kind, such as terms, with the relation that holds between them. So it
 * stays true if a planted bug has removed the test.
 * @param unit the word before each number: "term"
 */
export function compareNumbers(unit: string, left: Counted, right: Counted): Comparison {
  const operand = ({ number, ...rest }: Counted): Operand => ({ ...rest, text: `${unit} ${number}` });
  let relation: Comparison['relation'] = '=';
  if (left.number < right.number) relation = '<';
  if (left.number > right.number) relation = '>';
  return { form: 'comparison', left: operand(left), relation, right: operand(right) };
}
