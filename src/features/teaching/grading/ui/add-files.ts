/** Adds dropped files to the screen's inputs. Files are told apart by their content. */

import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { decodeText } from '../../../../core/scenario/formats/text-of.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import type { EngineApi } from '../../../../engine/engine.ts';
import { challenges } from '../../../course/challenges/ui/built-in.ts';
import { challengeCalls } from '../../../course/challenges/ui/calls.ts';
import { toProblem } from '../../../course/script/model/mistake.ts';
import { isAssignment, readAssignment } from '../model/assignment.ts';
import { type ClassFile, readClassList } from '../model/class/class-list.ts';
import { typedWords } from '../model/class/guess-encoding.ts';
import { isDecisions, readDecisions } from '../model/decisions.ts';
import { limits, sizeLimitOf } from '../model/limits.ts';
import { formatCodeAdvice, hasOnlyCode, isScript } from '../model/sources/code.ts';
import { parseItems, type Workbook } from '../model/sources/files.ts';
import { hasLink } from '../model/sources/links.ts';
import { clutterReason, senderOfPath } from '../model/sources/sender.ts';
import { ignoredAt, type Submission } from '../model/sources/submission.ts';
import { isZip } from '../model/sources/zip.ts';
import { collectHandIns } from '../service/collect.ts';
import { isWorkbook, readWorkbook } from '../service/workbook.ts';
import type { DroppedFile } from './drop.ts';
import { addSource, type Inputs, NO_INPUTS } from './inputs.ts';
import { withPlayedDrafts } from './played-drafts.ts';

/** Called after each file, row and link. False stops the reading. */
export type OnRead = (count: number) => boolean | Promise<boolean>;

/**
 * Hand-ins that are given again count once. Many students' files have the same name, so all of it must fit.
 */
export async function withFiles(
  before: Inputs,
  files: readonly DroppedFile[],
  engine: EngineApi,
  onRead: OnRead = () => true,
): Promise<Inputs> {
  let inputs: Inputs = before.isExample ? NO_INPUTS : { ...before, problems: [], needsCommand: false };
  let [count, isStopped] = [0, false];
  const keyOf = (found: Submission): string => JSON.stringify([found.source, found.file]);
  const known = new Set(inputs.found.map(keyOf));
  async function* items(): AsyncGenerator<Submission | Workbook, void> {
    yield* inputs.found;
    for (const given of files) {
      const [{ path }, bytes] = [given, await readBytes(given)];
      const own =
        bytes.ok && !isScript(path) ? await withCustomFile(inputs, path, bytes.value, engine) : null;
      inputs = own ?? inputs;
      const clutter = clutterReason(path);
      for (const item of own ? [] : clutter ? [ignoredAt(path, clutter)] : parseItems(path, bytes)) {
        yield item;
        isStopped = !(await onRead(++count));
        if (isStopped) return;
      }
    }
  }
  const all = await collectHandIns(items());
  if (isStopped) return { ...before, problems: ['You stopped, so none of these files was added.'] };
  if (!all.ok) return withProblem(inputs, 'There is too much to grade at once', all);
  const added = all.value.slice(inputs.found.length).filter((found) => !known.has(keyOf(found)));
  if (hasOnlyCode(added))
    return { ...inputs, problems: [...inputs.problems, formatCodeAdvice(added)], needsCommand: true };
  return added.length === 0 ? inputs : withPlayedDrafts(withSubmissions(inputs, added, files));
}

/** By the name of the dropped file or folder that holds them. One such name may begin with another. */
function groupByOrigin(
  added: readonly Submission[],
  files: readonly DroppedFile[],
): Map<string, readonly Submission[]> {
  const names = new Set(files.map(({ path }) => path.replace(/\/.*/s, '')));
  const longestFirst = [...names].sort((a, b) => b.length - a.length);
  return groupBy(added, ({ source }) => longestFirst.find((name) => source.startsWith(name)) ?? source);
}

/** The new names may show that the class list is in another encoding, so it is read again. */
function withSubmissions(
  before: Inputs,
  added: readonly Submission[],
  files: readonly DroppedFile[],
): Inputs {
  const sources = [...groupByOrigin(added, files)].map(([name, found]) => ({ name, found }));
  const inputs = sources.reduce(addSource, before);
  const { list, found } = inputs;
  if (list === null) return inputs;
  const content = readClassList(list.file, list.choices, typedWords(found));
  return { ...inputs, list: { ...list, content } };
}

/** Null if it is no assignment, class list or file of decisions. */
async function withCustomFile(
  inputs: Inputs,
  path: string,
  bytes: Uint8Array,
  engine: EngineApi,
): Promise<Inputs | null> {
  // What lies in a folder comes from students. It must not pass for the teacher's.
  if (path.includes('/')) return null;
  const isUpload = senderOfPath(path).site !== undefined;
  const sheets = isWorkbook(bytes) ? await readWorkbook(bytes) : null;
  if (sheets?.ok === false) return isUpload ? null : withProblem(inputs, path, sheets);
  const file = sheets?.value ?? bytes;
  if (bytes.length <= limits.tableBytes && isGradebook(file)) return withList(inputs, path, file);
  if (isUpload || !/\.(txt|csv|tsv|xlsx?|ods|xml)$/i.test(path)) return null;
  if (sheets !== null) return sheets.value.some(hasLink) ? null : withList(inputs, path, file);
  const text = decodeText(bytes);
  if (!text.ok || hasLink(text.value)) return null;
  if (isAssignment(text.value)) return withAssignment(inputs, path, text.value, engine);
  if (isDecisions(text.value)) {
    const read = readDecisions(text.value);
    return read.ok
      ? addSource(inputs, { name: path, decisions: read.value })
      : withProblem(inputs, path, read);
  }
  return /\.txt$/i.test(path) && !isListOfStudents(bytes) ? null : withList(inputs, path, bytes);
}

/** A line that begins with a capital and ends in a word without one is a sentence rather than a name. */
const SENTENCE = /^\p{Lu}.* \p{Ll}\S*$/u;

/** Tells a class list in a text file from a student's comment. */
function isListOfStudents(bytes: Uint8Array): boolean {
  const list = readClassList(bytes);
  if (!list.ok) return false;
  const { headerLine, students } = list.value;
  const sentences = students.filter(({ name }) => SENTENCE.test(name));
  return headerLine !== null || (students.length > 1 && sentences.length <= students.length / 5);
}

/** A site's export may have any name, and Moodle copies the links that students paste into its worksheet. */
function isGradebook(file: ClassFile): boolean {
  const list = file instanceof Uint8Array && isZip(file) ? null : readClassList(file);
  if (!list?.ok) return false;
  return list.value.worksheet !== null || (list.value.site !== null && !hasLink(list.value.text));
}

function withProblem(inputs: Inputs, path: string, { problem }: { readonly problem: string }): Inputs {
  return { ...inputs, problems: [...inputs.problems, `${path}: ${problem}.`] };
}

function withList(inputs: Inputs, name: string, file: ClassFile): Inputs {
  const read =
    inputs.list === null
      ? readClassList(file, {}, typedWords(inputs.found))
      : refuse('remove the current class list before you add another');
  return read.ok
    ? { ...inputs, list: { name, file, choices: {}, content: read } }
    : withProblem(inputs, name, read);
}

async function withAssignment(
  inputs: Inputs,
  path: string,
  text: string,
  engine: EngineApi,
): Promise<Inputs> {
  const refuseInput = (mistake: { problem: string }): Inputs => withProblem(inputs, path, mistake);
  try {
    const assignment = readAssignment(path.replace(/.*\//, ''), text, challenges);
    for (const challenge of assignment.challenges) {
      const begun = await challengeCalls(engine).playChallenge(challenge.text, undefined, []);
      if ('problem' in begun) return refuseInput(begun);
    }
    return addSource(inputs, { name: path, assignment });
  } catch (error) {
    return refuseInput(toProblem(error));
  }
}

async function readBytes({ path, file }: DroppedFile): Promise<Checked<Uint8Array>> {
  if (file === null) return refuse(`expected folders at most ${limits.folderDepth} deep, found more`);
  const limit = sizeLimitOf(path);
  if (file.size > limit.bytes) return refuse(limit.problem);
  return file.arrayBuffer().then(
    (buffer) => accept(new Uint8Array(buffer)),
    () => refuse('expected a submission, found a file that cannot be read'),
  );
}
