/** Reads the paths by which a pack's tables name values: "state.log[slot - 1].term". */
import { broken } from '../../../core/kernel/assert.ts';
import type { Digest } from '../../../core/kernel/ids.ts';

/** The values of one moment, by name. */
export interface SeatValues {
  readonly [name: string]: unknown;
  readonly self: number;
  readonly replicas: number;
  nameOf(digest: Digest): string;
  /** A value that the pack declares; undefined if none has this name. */
  lookUp?(name: string): unknown;
  /** A field that is not stored, such as the leader of a view; undefined if there is no such field. */
  derive?(value: unknown, name: string): unknown;
}

/** One term of a sum: a number, or the names and "[keys]" that lead to a value. */
interface Term {
  readonly sign: 1 | -1;
  readonly source: number | readonly string[];
}

const SPACE_BEFORE_SIGN = / (?=[+-] )(?![^[]*\])/;
const TERM = /^(?:([+-]) )?(\w+(?:\.\w+|\[[^[\]]+\])*)$/;
const NAME_OR_KEY = /\w+|\[[^\]]+\]/g;

/** A cache. It holds only the paths in the packs' tables. */
const parsedPaths = new Map<string, readonly Term[]>();

function parsePath(path: string): readonly Term[] {
  const terms = path.split(SPACE_BEFORE_SIGN).map((term): Term => {
    const [, sign, text = ''] =
      TERM.exec(term) ?? broken(`expected a path such as a.b[c] - 1, found ${path}`);
    const source = /^\d+$/.test(text) ? Number(text) : (text.match(NAME_OR_KEY) ?? []);
    return { sign: sign === '-' ? -1 : 1, source };
  });
  parsedPaths.set(path, terms);
  return terms;
}

/** The compiler does not check a path, so an unknown name is an error. A missing value has null fields. */
function readField(values: SeatValues, value: unknown, name: string): unknown {
  if (value === null || value === undefined) return null;
  if (name.startsWith('[')) return Reflect.get(value, String(readPath(values, name.slice(1, -1))));
  if (Array.isArray(value)) {
    if (name === 'length') return value.length;
    return name === 'last' ? value.at(-1) : value.flatMap((member) => readField(values, member, name));
  }
  if (typeof value === 'object' && name in value) return Reflect.get(value, name);
  const found = value === values ? values.lookUp?.(name) : values.derive?.(value, name);
  return found === undefined ? broken(`expected a field that a table can name, found ${name}`) : found;
}

/** @param root where the path begins. A key in brackets always begins at the values. */
export function readPath(values: SeatValues, path: string, root: unknown = values): unknown {
  const terms = parsedPaths.get(path) ?? parsePath(path);
  const read = ({ source }: Term): unknown =>
    typeof source === 'number'
      ? source
      : source.reduce((value, name) => readField(values, value, name), root);
  if (terms.length === 1 && terms[0]) return read(terms[0]) ?? null;
  const total = terms.reduce((sum, term) => sum + term.sign * Number(read(term) ?? Number.NaN), 0);
  return Number.isNaN(total) ? null : total;
}
