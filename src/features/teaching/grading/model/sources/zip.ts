/**
 * Lists the files of a zip from its central directory (PKWARE's APPNOTE, section 4.3), and unpacks one at a
 * time, in memory. The library's own reader believes the sizes that a zip states, and would not stop at them.
 */

import { inflateUpTo } from '../../../../../core/scenario/formats/inflate.ts';
import { accept, type Checked, refuse, show } from '../../../../../core/scenario/problem.ts';

export interface ZipEntry {
  readonly path: string;
  /** As the zip states it. `read` refuses a file that is longer. */
  readonly size: number;
  read(): Checked<Uint8Array>;
}

const SIGNATURE = { local: 0x04034b50, central: 0x02014b50, end: 0x06054b50, locator64: 0x07064b50 };
const END_BYTES = 22;
/** In place of a number that stands in the extra field of ZIP64. */
const ELSEWHERE = 0xffffffff;
const DAMAGED = 'expected a whole zip, found one that is cut off or damaged';

export function isZip([first, second, third]: Uint8Array): boolean {
  return first === 0x50 && second === 0x4b && (third === 3 || third === 5);
}

/** Refuses the whole zip for too many entries, or for a path that is too deep or leads outside. */
export function readZip(
  bytes: Uint8Array,
  max: { readonly entries: number; readonly depth: number },
): Checked<readonly ZipEntry[]> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  try {
    const { count, start } = findDirectory(view);
    if (count > max.entries) return refuse(`expected a zip of at most ${max.entries} files, found ${count}`);
    const entries: ZipEntry[] = [];
    for (let [at, left] = [start, count]; left > 0; left--) {
      const { entry, next } = entryAt(bytes, view, at);
      const parts = entry.path.split('/');
      if (parts.includes('..') || /^(\/|[a-z]:)/i.test(entry.path))
        return refuse(`expected paths inside the zip, found ${show(entry.path)}`);
      if (parts.length > max.depth + 1)
        return refuse(`expected folders at most ${max.depth} deep, found ${show(entry.path)}`);
      if (parts.at(-1) !== '') entries.push(entry);
      at = next;
    }
    return accept(entries);
  } catch {
    // A number that points outside the bytes throws.
    return refuse(DAMAGED);
  }
}

function findDirectory(view: DataView): { readonly count: number; readonly start: number } {
  let end = view.byteLength - END_BYTES;
  // A comment of up to 65,535 bytes may follow the end.
  for (let left = 0xffff; view.getUint32(end, true) !== SIGNATURE.end; end--)
    if (left-- === 0) throw new RangeError('no end of the directory');
  if (end < 20 || view.getUint32(end - 20, true) !== SIGNATURE.locator64)
    return { count: view.getUint16(end + 10, true), start: view.getUint32(end + 16, true) };
  const end64 = long(view, end - 12);
  return { count: long(view, end64 + 32), start: long(view, end64 + 48) };
}

function entryAt(bytes: Uint8Array, view: DataView, at: number) {
  const short = (offset: number) => view.getUint16(offset, true);
  if (view.getUint32(at, true) !== SIGNATURE.central) throw new RangeError('no entry of the directory');
  const extra = at + 46 + short(at + 28);
  const comment = extra + short(at + 30);
  let field = extra;
  while (field < comment && short(field) !== 1) field += 4 + short(field + 2);
  let wide = field + 4;
  const [size = 0, packed = 0, local = 0] = [24, 20, 42].map((offset) => {
    const number = view.getUint32(at + offset, true);
    if (number !== ELSEWHERE) return number;
    wide += 8;
    return long(view, wide - 8);
  });
  const read = (): Checked<Uint8Array> => {
    const method = short(at + 10);
    if (short(at + 8) % 2 === 1) return refuse('expected a file without a password, found one with it');
    if (method !== 0 && method !== 8)
      return refuse(`expected compression by deflate, found method ${method}`);
    try {
      // Data that packs nothing could take any time, so its length is limited too.
      if (view.getUint32(local, true) !== SIGNATURE.local || packed > 1.1 * size + 128)
        return refuse(DAMAGED);
      const start = local + 30 + short(local + 26) + short(local + 28);
      const body = bytes.subarray(start, start + packed);
      const data = method === 0 ? body : inflateUpTo(body, size);
      return data?.length === size ? accept(data) : refuse(DAMAGED);
    } catch {
      return refuse(DAMAGED);
    }
  };
  // Some programs of Windows write its backslash.
  const path = new TextDecoder('utf-8').decode(bytes.subarray(at + 46, extra)).replaceAll('\\', '/');
  return { entry: { path, size, read }, next: comment + short(at + 32) };
}

function long(view: DataView, at: number): number {
  return Number(view.getBigUint64(at, true));
}
