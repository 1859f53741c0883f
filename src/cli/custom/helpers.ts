/** Decides which files on the disk a graded file may import, if it was named without its folder. */
import { realpathSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { refuse } from '../../core/scenario/problem.ts';
import type { Cli } from '../cli.ts';
import { listFolder } from '../files.ts';

export const PROTOCOL_FILE = /\.m?[jt]s$/;
export const NOT_A_HELPER = 'found none among the helper modules of this submission';

export function definesProtocol(text: string): boolean {
  return /\bdefineProtocol ?[(<]|^protocol ?\(/m.test(removeCommentLines(text));
}

export function removeCommentLines(text: string): string {
  return text.replace(/^[ \t]*(\/\/|\/?\*).*/gm, '');
}

/** A helper is a script in or below the file's folder. A script with a protocol is somebody's solution. */
export function createHelperReader(cli: Pick<Cli, 'readText'>, file: string): Pick<Cli, 'readText'> {
  return {
    readText(path, maxBytes) {
      const text = cli.readText(path, maxBytes);
      if (path === file || !text.ok) return text;
      const real = realpathSync(path);
      const isHelper = PROTOCOL_FILE.test(real) && real.startsWith(realpathSync(dirname(file)) + sep);
      return isHelper && !definesProtocol(text.value) ? text : refuse(NOT_A_HELPER);
    },
  };
}

/** The disks of Windows and macOS ignore case, so an import may be spelt differently from its file. */
export function findSpelling(wanted: string, names: readonly string[]): string | undefined {
  const fitting = names.filter((name) => name.toLowerCase() === wanted.toLowerCase());
  return fitting.length === 1 ? fitting[0] : fitting.find((name) => name === wanted);
}

export function findOnDisk(path: string): string {
  if (dirname(path) === path) return path;
  const folder = findOnDisk(dirname(path));
  return join(folder, findSpelling(basename(path), listFolder(folder) ?? []) ?? basename(path));
}

export function ignoreCase(cli: Pick<Cli, 'readText'>): Pick<Cli, 'readText'> {
  return {
    readText(path, maxBytes) {
      const text = cli.readText(path, maxBytes);
      return text.ok ? text : cli.readText(findOnDisk(path), maxBytes);
    },
  };
}
