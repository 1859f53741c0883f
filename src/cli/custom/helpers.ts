/** Decides which files on the disk a graded file may import, if it was named without its folder. */
import { realpathSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { refuse } from '../../core/scenario/problem.ts';
import type { Cli } from '../cli.ts';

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
