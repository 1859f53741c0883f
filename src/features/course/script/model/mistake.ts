/** A mistake in a lesson or challenge file. Any part throws it, and `toProblem` makes one sentence of it. */
import { matchId, offerIds } from '../../../../core/scenario/ids.ts';
import { show } from '../../../../core/scenario/problem.ts';

export class Mistake extends Error {
  /** Null until the line that was being read adds its number. */
  line: number | null;

  constructor(cause: string, line: number | null = null) {
    super(cause);
    this.line = line;
  }
}

/** The line is well written, but impossible at this moment. A challenge then does not offer its act. */
export class NotNow extends Mistake {}

/** Null if what was asked is impossible at this moment. */
export function nullIfImpossible<T>(asked: Promise<T>): Promise<T | null> {
  return asked.catch((error) => (error instanceof NotNow ? null : Promise.reject(error)));
}

export function expectedError(what: string, found: unknown, line: number | null = null): Mistake {
  return new Mistake(`expected ${what}, found ${show(found)}`, line);
}

/** This many names are offered in place of an unknown one. */
const OFFERED = 4;

export function requireOneOf(what: string, names: readonly string[], found: string): string {
  const name = matchId(found, names);
  if (names.includes(name)) return name;
  throw expectedError(`${what} such as ${closestTexts(names, found).slice(0, OFFERED).join(', ')}`, found);
}

/** For an item of a course that names no built-in lesson or challenge. */
export function unknownItemError(
  { kind, id, line }: { readonly kind: string; readonly id: string; readonly line: number },
  builtIn: readonly { readonly id: string }[],
): Mistake {
  const ids = builtIn.map((item) => item.id);
  return expectedError(`the id of a built-in ${kind} (${offerIds(ids, id)})`, id, line);
}

/** The texts that share the most runs of three letters with this one come first. */
export function closestTexts(texts: readonly string[], found: string): readonly string[] {
  const pieces = [
    ...found
      .slice(0, 100)
      .toLowerCase()
      .matchAll(/(?=(...))/g),
  ].map(([, piece = '']) => piece);
  const countSharedPieces = (text: string): number =>
    pieces.filter((piece) => text.toLowerCase().includes(piece)).length;
  return texts.toSorted((a, b) => countSharedPieces(b) - countSharedPieces(a));
}

/** Any other error is a fault of the program, and is thrown again. */
export function toProblem(error: unknown): { readonly problem: string } {
  if (!(error instanceof Mistake)) throw error;
  return { problem: `${error.message}, at line ${error.line ?? 1}` };
}

/** Null in place of a `Mistake`. */
export function unlessMistake<T>(asked: Promise<T>): Promise<T | null> {
  return asked.catch((error) => (error instanceof Mistake ? null : Promise.reject(error)));
}
