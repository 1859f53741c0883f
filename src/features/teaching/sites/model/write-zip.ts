/** Writes a zip. The same files give the same bytes, because all get one date. */
import { strToU8, zipSync } from 'fflate';

/**
 * @param files by path. A text is written in UTF-8.
 * @param level 0 stores the files without compression
 */
export function writeZip(
  files: ReadonlyMap<string, Uint8Array | string>,
  level: 0 | 6 = 6,
): Uint8Array<ArrayBuffer> {
  const entries = [...files].map(([path, data]) => [path, typeof data === 'string' ? strToU8(data) : data]);
  return zipSync(Object.fromEntries(entries), { level, mtime: '2020-01-01T12:00' });
}
