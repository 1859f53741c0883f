/**
 * A growing column of numbers in pieces of typed arrays: a few bytes per row, and fewer once a piece is full
 * and packed. A branch starts with a copy that shares the full pieces.
 */
import { lastUpTo } from './last-up-to.ts';

export type MakeNumbers<A extends Numbers> = new (length: number) => A;

const pieceBits = 12;
export const pieceLength = 1 << pieceBits;

const zeros = new Uint8Array(pieceLength);

/** The first piece starts small, because most runs are short. */
const firstLength = 256;

export class NumberColumn<A extends Numbers> {
  private readonly make: MakeNumbers<A>;
  private pieces: Piece[] = [];
  /** The array of the last piece, while it has room. */
  private open: A | null = null;
  private count = 0;

  constructor(make: MakeNumbers<A>) {
    this.make = make;
  }

  get length(): number {
    return this.count;
  }

  push(value: number): void {
    const at = this.count & (pieceLength - 1);
    const open = this.open === null || at === this.open.length ? this.widened() : this.open;
    open[at] = value;
    this.count++;
    if (at < pieceLength - 1) return;
    this.pieces[this.pieces.length - 1] = packPiece(open);
    this.open = null;
  }

  /** Appends many values in order. An empty column takes a short array over as its first piece. */
  append(values: A): void {
    if (this.count === 0 && values.length > 0 && values.length < pieceLength) {
      this.open = values;
      this.pieces = [{ base: 0, values }];
      this.count = values.length;
      return;
    }
    for (let from = 0; from < values.length;) {
      this.push(values[from++] as number);
      if (this.open === null) continue;
      const at = this.count & (pieceLength - 1);
      const next = values.subarray(from, from + this.open.length - at);
      // `push` adds the last number of a piece, because it also closes the piece.
      const many = next.length === pieceLength - at ? next.subarray(0, -1) : next;
      this.open.set(many, at);
      this.count += many.length;
      from += many.length;
    }
  }

  /** Undefined outside the column. */
  at(index: number): number | undefined {
    if (index >= this.count) return undefined;
    const piece = this.pieces[index >> pieceBits];
    return piece && piece.base + (piece.values[index & (pieceLength - 1)] as number);
  }

  /** The number of values that are at most `limit`. The values must ascend. */
  countUpTo(limit: number): number {
    const number = lastUpTo(this.pieces, ({ base, values }) => base + (values[0] as number), limit);
    if (number < 0) return 0;
    const { base, values } = this.pieces[number] as Piece;
    let [low, high] = [0, Math.min(pieceLength, this.count - number * pieceLength)];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (base + (values[middle] as number) <= limit) low = middle + 1;
      else high = middle;
    }
    return number * pieceLength + low;
  }

  /** The rows from `from` up to `to` (excluded), in a new array. */
  since(from: number, to = this.count): A {
    const end = Math.min(to, this.count);
    const rows = new this.make(Math.max(0, end - from));
    for (let at = from; at < end;) {
      const begins = at & -pieceLength;
      const next = Math.min(begins + pieceLength, end);
      unpack(this.pieces[at >> pieceBits] as Piece, at - begins, next - begins, rows, at - from);
      at = next;
    }
    return rows;
  }

  /** An independent column with the first `length` rows. */
  upTo(length: number): NumberColumn<A> {
    const copy = new NumberColumn<A>(this.make);
    const full = length >> pieceBits;
    copy.pieces = this.pieces.slice(0, full);
    copy.count = length;
    const rest = length & (pieceLength - 1);
    if (rest === 0) return copy;
    copy.open = new this.make(pieceLength);
    unpack(this.pieces[full] as Piece, 0, rest, copy.open, 0);
    copy.pieces.push({ base: 0, values: copy.open });
    return copy;
  }

  /** A larger array for the last piece, or a new piece. */
  private widened(): A {
    const narrow = this.open;
    const room = this.count === 0 ? firstLength : pieceLength;
    const wide = new this.make(narrow === null ? room : Math.min(pieceLength, 4 * narrow.length));
    if (narrow === null) this.pieces.push({ base: 0, values: wide });
    else {
      wide.set(narrow);
      this.pieces[this.pieces.length - 1] = { base: 0, values: wide };
    }
    this.open = wide;
    return wide;
  }
}

/** At most four kinds of arrays: V8 reads them several times more slowly when a fifth kind is used. */
export type Numbers = Float64Array | Uint32Array | Uint16Array | Uint8Array;

/** The number at an index is `base + values[index]`. */
interface Piece {
  readonly base: number;
  readonly values: Numbers;
}

/**
 * Packs 4,096 numbers into as few bytes as their range needs. Whole numbers are stored as distances from the
 * smallest, in one, two or four bytes each; equal numbers take none. Neighbouring rows of a run differ
 * little, so most pieces become small.
 * @param values a full piece; it is returned unchanged when packing saves nothing
 */
export function packPiece(values: Numbers): Piece {
  const [min, max] = wholeNumberRange(values);
  if (Number.isNaN(min)) return { base: 0, values };
  const room = max - min;
  const bytes = room === 0 ? 0 : room < 2 ** 8 ? 1 : room < 2 ** 16 ? 2 : room < 2 ** 32 ? 4 : 8;
  if (bytes >= values.BYTES_PER_ELEMENT) return { base: 0, values };
  if (bytes === 0) return { base: min, values: zeros };
  const near = bytes === 1 ? new Uint8Array(pieceLength) : wide(bytes);
  for (let place = 0; place < pieceLength; place++) near[place] = (values[place] as number) - min;
  return { base: min, values: near };
}

/** Copies the numbers from index `from` up to `to` (excluded) into `rows`, starting at row `at`. */
function unpack({ base, values }: Piece, from: number, to: number, rows: Numbers, at: number): void {
  for (let place = from; place < to; place++) rows[at + place - from] = base + (values[place] as number);
}

function wide(bytes: number): Uint16Array | Uint32Array {
  return bytes === 2 ? new Uint16Array(pieceLength) : new Uint32Array(pieceLength);
}

/** The smallest and the largest number; NaN when a number is not whole. */
function wholeNumberRange(values: Numbers): readonly [number, number] {
  let [min, max] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (let place = 0; place < values.length; place++) {
    const value = values[place] as number;
    if (!Number.isSafeInteger(value)) return [Number.NaN, Number.NaN];
    if (value < min) min = value;
    if (value > max) max = value;
  }
  return [min, max];
}
