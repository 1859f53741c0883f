/** `scorm FILE` and `zip`: the built page as a package for a course site, or for a closed network. */

import { randomBytes } from 'node:crypto';
import { basename, join } from 'node:path';
import type { Arguments } from '../../../../cli/arguments.ts';
import { badInput, type Cli, exit, formatWriteError } from '../../../../cli/cli.ts';
import { describeOtherKind } from '../../../../cli/file-kinds.ts';
import { normaliseId, offerIds } from '../../../../core/scenario/ids.ts';
import { LINK_LIMITS } from '../../../../core/scenario/links/limits.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { inOrder, readChallenge } from '../../../course/challenges/model/challenge.ts';
import { createKey, hashKey, KEY_BYTES } from '../../../course/challenges/model/key.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { courseFiles } from '../../../course/cli/course-text.ts';
import { playLesson } from '../../../course/lessons/service/play.ts';
import { orderLessons } from '../../../course/path/model/path.ts';
import { toProblem } from '../../../course/script/model/mistake.ts';
import { listAssignedRounds } from '../../../practice/model/assigned-list.ts';
import { listPractice } from '../../../practice/service/protocols.ts';
import { courseFile, homeworkFile } from '../../files/cli/file-kinds.ts';
import { readPersonalLink, studentsHash, teachersHash, withKeyHash } from '../../keys/model/links.ts';
import { builtInMaterial, type Material, personalMaterial, readCustom } from '../model/material.ts';
import { LIST, type PageFiles, pageZip, scormZip } from '../model/packages.ts';
import { listSiteSettings } from '../model/settings.ts';

const SAVE_LINK =
  'Save your teacher’s link, and keep it to yourself, because it shows the answers. It is the page’s ' +
  'address followed by';

export async function writeScorm(cli: Cli, given: Arguments): Promise<number> {
  const [file = ''] = given.positionals;
  const loaded = await loadMaterial(cli, file);
  if (!loaded.ok) return badInput(cli, loaded.problem);
  const { material, name, key } = loaded.value;
  const out = given.value('--out') ?? `${name}-scorm.zip`;
  const code = await write(cli, out, (page) => scormZip(page, material));
  if (code !== exit.asExpected) return code;
  const { kind, personal } = material;
  for (const setting of listSiteSettings(kind))
    cli.out(`In Moodle, set “${setting.name}” to “${setting.value}”. ${setting.reason}\n`);
  if (personal) cli.out(`To grade on the command line, pass --challenge "${studentsHash(personal)}"\n`);
  if (personal && key) cli.out(`${SAVE_LINK} ${teachersHash(personal, key)}\n`);
  return code;
}

export function writePageZip(cli: Cli, out: string): Promise<number> {
  return write(cli, out, (page) => accept(pageZip(page)));
}

interface Packaged {
  readonly material: Material;
  /** For the zip file. */
  readonly name: string;
  readonly key?: string | undefined;
}

async function loadMaterial(cli: Cli, file: string): Promise<Checked<Packaged>> {
  const root = cli.root ?? '.';
  const path = orderLessons(courseFiles(root, 'lesson'));
  const rounds = listAssignedRounds(await listPractice());
  const builtIn = builtInMaterial(path, inOrder(courseFiles(root, 'challenge'), path), rounds);
  const text = cli.readText(file, LINK_LIMITS.bytes);
  const other = text.ok
    ? await describeOtherKind(text.value, [courseFile, homeworkFile], cli.loadFileKinds)
    : null;
  if (other !== null)
    return refuse(`expected a lesson, a challenge, a course or personal homework, ${other}, at ${file}`);
  if (text.ok) {
    const name = basename(file).replace(/(\.(lesson|challenge|course|homework))?\.txt$/i, '');
    return playMaterial(text.value, builtIn).then(
      (material) => accept(withKey(material, name)),
      (error) => refuse(`${toProblem(error).problem} of ${file}`),
    );
  }
  const named = builtIn.find(({ id }) => id === normaliseId(file));
  if (named !== undefined) return accept(withKey(named, named.id));
  const link = readPersonalLink(file, rounds);
  if (link !== null) {
    if (!link.ok) return link;
    const { personal, key } = link.value;
    return accept({ material: personalMaterial(personal), name: personal.id, key });
  }
  const offered = offerIds(
    builtIn.map(({ id }) => id),
    file,
  );
  return refuse(`expected a file or a built-in id (${offered}), ${text.problem}, at ${file}`);
}

/** Makes a key for a round or for personal homework, unless its file has the hash of one. */
function withKey(material: Material, name: string): Packaged {
  const { personal } = material;
  if (personal === undefined || personal.keyHash !== undefined) return { material, name };
  const key = createKey(randomBytes(KEY_BYTES));
  return { material: personalMaterial(withKeyHash(personal, hashKey(key))), name, key };
}

/** Throws the first mistake. */
async function playMaterial(whole: string, builtIn: readonly Material[]): Promise<Material> {
  const { material, files } = readCustom(whole, builtIn);
  for (const { kind, text } of files)
    if (kind === 'challenge') await beginGame(readChallenge({ id: '', text }));
    else for await (const _step of playLesson(text, {}));
  return material;
}

async function write(cli: Cli, out: string, make: (page: PageFiles) => Checked<Uint8Array>): Promise<number> {
  const page = readPage(cli, (await cli.builtPage?.()) ?? 'dist');
  cli.showStatus?.(() => `Compressing the page into ${out}…`);
  const bytes = page.ok ? make(page.value) : page;
  if (!bytes.ok) return badInput(cli, bytes.problem);
  const written = cli.writeText(out, bytes.value);
  if (!written.ok) return badInput(cli, formatWriteError(written.problem, out));
  cli.out(`wrote ${out}, ${(bytes.value.length / 1e6).toFixed(1)} MB\n`);
  return exit.asExpected;
}

/** The largest file of the page has a few megabytes. */
const MAX_BYTES = 16_777_216;

function readPage(cli: Cli, folder: string): Checked<PageFiles> {
  const list = cli.readText(join(folder, LIST), MAX_BYTES);
  const files = new Map<string, Uint8Array>();
  for (const path of [...Object.keys(list.ok ? JSON.parse(list.value) : {}), LIST]) {
    const bytes = cli.readBytes(join(folder, path), MAX_BYTES);
    if (!bytes.ok) return refuse(`expected the built page, ${bytes.problem}, at ${join(folder, path)}`);
    files.set(path, bytes.value);
  }
  return accept(files);
}
