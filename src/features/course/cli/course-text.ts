/** Reads a lesson, a challenge or a course that an argument names: as a file, a link, or a built-in id. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Cli } from '../../../cli/cli.ts';
import { normaliseId, offerIds } from '../../../core/scenario/ids.ts';
import { unescapeLink } from '../../../core/scenario/links/repair.ts';
import { accept, type Checked, refuse, show } from '../../../core/scenario/problem.ts';
import { labs } from '../../../registry/features.ts';
import { customId, type ItemKind } from '../path/model/custom-file.ts';
import { textInLink } from '../path/model/file-link.ts';
import type { CourseFile } from '../path/model/path.ts';
import { limits } from '../script/model/limits.ts';

export interface CourseText {
  /** The name of the file, or the id of what a link opens. */
  readonly name: string;
  /** What a message calls it. A link is too long for that. */
  readonly source: string;
  readonly text: string;
}

/** A course may hold many lessons of the largest size. */
const MAX_BYTES = 80 * limits.fileCharacters;

/** @param kinds the built-in files whose id is accepted */
export function readCourseText(cli: Cli, argument: string, kinds: readonly ItemKind[]): Checked<CourseText> {
  const wanted = `${kinds.map((kind) => `a ${kind}`).join(', ')} or a course`;
  const file = cli.readText(argument, MAX_BYTES);
  if (file.ok) return accept({ name: basename(argument), source: argument, text: file.value });
  const address = unescapeLink(argument);
  const [link, id = normaliseId(argument)] = /#\/(?:(?:lesson|challenge)\/([a-z0-9-]+))?/.exec(address) ?? [];
  const [builtIn] = kinds.flatMap((kind) => builtInText(cli, kind, id) ?? []);
  if (builtIn !== undefined) return accept({ name: id, source: id, text: builtIn });
  if (link === undefined) {
    const ids = kinds.flatMap((kind) => courseFiles(cli.root ?? '.', kind)).map((builtIn) => builtIn.id);
    return refuse(
      `expected ${wanted}, or a built-in id (${offerIds(ids, id)}), ${file.problem}, at ${argument}`,
    );
  }
  if (!/[?&;]file=/.test(address)) return refuse(`expected the link of ${wanted}, found ${show(argument)}`);
  const text = textInLink(address);
  return text.ok ? accept({ name: customId(text.value), source: 'the link', text: text.value }) : text;
}

export function builtInText(cli: Cli, kind: ItemKind, id: string): string | undefined {
  return courseFiles(cli.root ?? '.', kind).find((file) => file.id === id)?.text;
}

/** The released texts of a built-in challenge that has changed since. The newest comes first. */
export function readEarlierTexts(root: string, id: string): readonly CourseFile[] {
  const folder = join(root, 'src/features/course/files/earlier', id);
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.txt')) : [];
  return names
    .sort()
    .reverse()
    .map((name) => ({ id, text: readFileSync(join(folder, name), 'utf8') }));
}

/** Reads the built-in lessons and challenges from the folder of the project or of the installed package. */
export function courseFiles(root: string, kind: 'lesson' | 'challenge'): readonly CourseFile[] {
  const ending = `.${kind}.txt`;
  return [`course/files/${kind}s`, ...labs.map(({ id }) => `${id}/course`)]
    .map((folder) => join(root, 'src/features', folder))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) =>
      readdirSync(folder)
        .filter((name) => name.endsWith(ending))
        .map((name) => ({
          id: name.slice(0, -ending.length),
          text: readFileSync(join(folder, name), 'utf8'),
        })),
    );
}
