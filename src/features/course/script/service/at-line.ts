/** Gives a mistake the number of the line that was being played. */
import { Mistake } from '../model/mistake.ts';

export async function atLine<T>({ line }: { readonly line: number }, read: () => T): Promise<Awaited<T>> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof Mistake) error.line ??= line;
    throw error;
  }
}
