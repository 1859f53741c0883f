/**
 * A dense immutable list in chunks. A change copies one chunk and the array of chunks, so a vote costs the
 * same in a log of a thousand slots as in one of eight. Beyond that, chunks are larger, so their array stays
 * short.
 */
const small = 16;
const large = 256;
/** The number of members in small chunks. */
const inSmall = 1024;

function rowIndex(index: number): number {
  return index < inSmall
    ? Math.floor(index / small)
    : inSmall / small + Math.floor((index - inSmall) / large);
}

/** The size of the chunk that holds this index. Its first index is a multiple of that. */
function sizeAt(index: number): number {
  return index < inSmall ? small : large;
}

/** A long list. A copy with one change costs as little as that of a short one. */
export interface Chunked<T> {
  readonly length: number;
  readonly chunks: readonly (readonly T[])[];
}

/** A `Chunked` without members. */
export const emptyList: Chunked<never> = { length: 0, chunks: [] };

/** The member at `index`, from 0; undefined beyond the end. */
export function at<T>(list: Chunked<T>, index: number): T | undefined {
  return index < 0 ? undefined : list.chunks[rowIndex(index)]?.[index % sizeAt(index)];
}

/** Replaces the member at `index`, or adds one at the end when `index` is the length. */
export function withMember<T>(list: Chunked<T>, index: number, member: T): Chunked<T> {
  const row = rowIndex(index);
  const chunks = list.chunks.slice();
  const chunk = chunks[row]?.slice() ?? [];
  chunk[index % sizeAt(index)] = member;
  chunks[row] = chunk;
  return { length: Math.max(list.length, index + 1), chunks };
}

/** Lengthens the list to `length` with copies of `filler`. */
export function padList<T>(list: Chunked<T>, length: number, filler: T): Chunked<T> {
  if (length <= list.length) return list;
  const chunks = list.chunks.slice();
  for (let index = list.length; index < length;) {
    const chunk = chunks[rowIndex(index)] ?? [];
    const added = Math.min(sizeAt(index) - chunk.length, length - index);
    chunks[rowIndex(index)] = chunk.concat(new Array<T>(added).fill(filler));
    index += added;
  }
  return { length, chunks };
}

/** Makes a `Chunked` from an array. */
export function listOf<T>(members: readonly T[]): Chunked<T> {
  const chunks: T[][] = [];
  for (let i = 0; i < members.length; i += sizeAt(i)) chunks.push(members.slice(i, i + sizeAt(i)));
  return { length: members.length, chunks };
}

/** Makes an array from a `Chunked`. */
export function membersOf<T>(list: Chunked<T>): readonly T[] {
  return list.chunks.length === 1 ? (list.chunks[0] as readonly T[]) : list.chunks.flat();
}
