/**
 * Reads and writes the files of the command line. A file that exists is replaced only by a complete one,
 * because a disk can become full at any moment.
 */
import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { accept, type Checked, refuse } from '../core/scenario/problem.ts';
import { bufferLines, type Lines, type ReadBytes } from './cli.ts';

const pieceBytes = 65_536;

/** Stops after the limit, because some files, such as devices, never end. */
export function readBytes(path: string, maxBytes: number): ReadBytes {
  try {
    const bytes = firstBytes(path, maxBytes + 1);
    if (bytes.length <= maxBytes) return accept(bytes);
    return { ...refuse(`found more than ${maxBytes} bytes`), cause: 'too large' };
  } catch (error) {
    return { ...refuse(fileProblem(error)), ...(codeOf(error) === 'ENOENT' && { cause: 'missing' }) };
  }
}

/** A buffer as large as the limit would cost more than reading most files. */
function firstBytes(path: string, count: number): Uint8Array {
  const file = fs.openSync(path, 'r');
  try {
    const pieces: Uint8Array[] = [];
    let length = 0;
    while (length < count) {
      const piece = Buffer.alloc(Math.min(pieceBytes, count - length));
      const read = fs.readSync(file, piece);
      if (read === 0) break;
      pieces.push(piece.subarray(0, read));
      length += read;
    }
    return Buffer.concat(pieces);
  } finally {
    fs.closeSync(file);
  }
}

/** A folder that cannot be listed counts as a file, whose reading then names the cause. */
export function listFolder(path: string, only?: 'links'): readonly string[] | null {
  const entries = attempt(() => accept(fs.readdirSync(path, { withFileTypes: true })));
  if (!entries.ok) return null;
  const isListed = (entry: fs.Dirent): boolean =>
    only === 'links' ? entry.isSymbolicLink() : entry.isFile() || entry.isDirectory();
  return entries.value.flatMap((entry) => (isListed(entry) ? entry.name : [])).sort();
}

/** Writes all of the text, or nothing. */
export function writeText(path: string, text: string | Uint8Array): Checked<null> {
  return attempt(() => {
    fs.mkdirSync(dirname(path), { recursive: true });
    const output = new Output(path);
    output.write(text);
    return output.close('nothing');
  });
}

/** Equal for all names and links of one ordinary file. Null if the path leads to no such file. */
export function identifyFile(path: string): string | null {
  const stats = attempt(() => accept(fs.statSync(path, { bigint: true })));
  if (!stats.ok || !stats.value.isFile()) return null;
  // Some network drives give every file the number 0.
  return stats.value.ino === 0n ? fs.realpathSync(path) : `${stats.value.dev}:${stats.value.ino}`;
}

export function openLines(path: string): Checked<Lines> {
  return attempt(() => {
    const output = new Output(path);
    const lines = bufferLines((piece) => output.write(piece));
    const close = (): Checked<null> => {
      lines.close();
      return output.close('lines');
    };
    return accept({ write: lines.write, close });
  });
}

/** A file that is being written. After the first failure it ignores all text, so that the run goes on. */
class Output {
  /** The file to replace at the end. Until then, the text goes to a file beside it. */
  private readonly old: string | null;
  private readonly path: string;
  private file: number | null;
  /** The bytes that were written, and those up to the last line feed among them. */
  private size = 0;
  private sizeOfLines = 0;
  private state: Checked<null> = accept(null);

  constructor(path: string) {
    this.old = replaceable(path);
    this.path = this.old === null ? path : `${this.old}.${process.pid}.part`;
    this.file = this.old === null ? fs.openSync(path, 'w') : null;
  }

  write(text: string | Uint8Array): void {
    this.step(() => {
      if (this.old !== null) this.file ??= fs.openSync(this.path, 'wx', fs.statSync(this.old).mode);
      for (let bytes = Buffer.from(text); this.file !== null && bytes.length > 0;) {
        const count = fs.writeSync(this.file, bytes);
        const end = bytes.subarray(0, count).lastIndexOf('\n');
        if (end >= 0) this.sizeOfLines = this.size + end + 1;
        this.size += count;
        bytes = bytes.subarray(count);
      }
    });
  }

  /** @param kept what stays of an incomplete file */
  close(kept: 'lines' | 'nothing'): Checked<null> {
    const { file, path, old } = this;
    if (file === null) return this.state;
    const closed = attempt(() => accept(fs.closeSync(file) ?? null));
    if (this.state.ok) this.state = closed;
    if (old !== null) this.step(() => replace(old, path));
    if (this.state.ok) return this.state;
    const { problem } = this.state;
    const size = kept === 'lines' ? this.sizeOfLines : 0;
    const isKept = attempt(() => accept(cut(path, size)));
    return refuse(isKept.ok && isKept.value ? `${problem} (the first lines are in ${path})` : problem);
  }

  private step(action: () => void): void {
    if (this.state.ok) this.state = attempt(() => accept(action() ?? null));
  }
}

/** The real path of an ordinary file that exists. Null also if its folder takes no other file. */
function replaceable(path: string): string | null {
  // /dev/stdout can lead to an ordinary file, which the shell holds open.
  if (/^\/(dev\/(std|fd\/)|proc\/)/.test(path) || !fs.statSync(path, { throwIfNoEntry: false })?.isFile())
    return null;
  const real = fs.realpathSync(path);
  fs.accessSync(real, fs.constants.W_OK);
  return attempt(() => accept(fs.accessSync(dirname(real), fs.constants.W_OK))).ok ? real : null;
}

function replace(old: string, part: string): void {
  try {
    fs.renameSync(part, old);
  } catch {
    // A file that is mounted into a container cannot be renamed.
    fs.copyFileSync(part, old);
    fs.rmSync(part);
  }
}

/** Shortens an ordinary file, or removes it if nothing is left. Returns whether it stays. */
function cut(path: string, size: number): boolean {
  if (!fs.lstatSync(path).isFile()) return false;
  if (size === 0) fs.rmSync(path);
  else fs.truncateSync(path, size);
  return size > 0;
}

/** Turns an error of the file system into a refusal. */
function attempt<T>(action: () => Checked<T>): Checked<T> {
  try {
    return action();
  } catch (error) {
    return refuse(fileProblem(error));
  }
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

export function fileProblem(error: unknown): string {
  const code = codeOf(error);
  return `found ${reasons[code] ?? `a file that cannot be used (${code})`}`;
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or folder',
  EISDIR: 'a folder',
  ENOTDIR: 'a path through something that is no folder',
  EACCES: 'no permission',
  EPERM: 'no permission',
  EROFS: 'a file system that is read-only',
  ENAMETOOLONG: 'a name that is too long',
  EEXIST: 'another file of that name',
  ENOSPC: 'a full disk',
  EDQUOT: 'a full disk quota',
  EFBIG: 'a limit on the size of files',
  EPIPE: 'a pipe that nobody reads',
};
