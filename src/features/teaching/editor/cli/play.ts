/** `play FILE`: plays a lesson, a challenge or a course, and prints what a learner would read. */

import { type Arguments, wholeNumber } from '../../../../cli/arguments.ts';
import { badInput, type Cli, exit } from '../../../../cli/cli.ts';
import { describeOtherKind } from '../../../../cli/file-kinds.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { describeExplanation } from '../../../../session/narration/text/reason.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import {
  MAX_SEEDS,
  namesToTry,
  SEARCH_TRIES,
  sampleNames,
} from '../../../course/challenges/model/seed-trial.ts';
import { builtInText, courseFiles, readCourseText } from '../../../course/cli/course-text.ts';
import { describeDetails } from '../../../course/lessons/model/describe-details.ts';
import type { PlayedStep, Shot } from '../../../course/lessons/model/played.ts';
import { playLesson } from '../../../course/lessons/service/play.ts';
import { paddedText, readCourse } from '../../../course/path/model/course.ts';
import { type ItemKind, kindOfText } from '../../../course/path/model/custom-file.ts';
import { parseOutline } from '../../../course/path/model/path.ts';
import { expectedError, toProblem, unknownItemError } from '../../../course/script/model/mistake.ts';
import type { Variation } from '../../../course/script/service/scenario.ts';
import { courseFile } from '../../files/cli/file-kinds.ts';
import { readList } from '../../grading/cli/class.ts';
import { playChallenge, playSeeds } from './play-challenge.ts';

interface Options {
  readonly variation: Variation;
  readonly search: number | null;
  /** The names whose seeds are tried. Null: the file is played as it is. */
  readonly names: readonly string[] | null;
}

export async function playFile(cli: Cli, given: Arguments): Promise<number> {
  const [argument = ''] = given.positionals;
  const options = await parseOptions(cli, given);
  if (!options.ok) return badInput(cli, options.problem);
  const file = readCourseText(cli, argument, ['lesson', 'challenge']);
  if (!file.ok) return badInput(cli, file.problem);
  const { name, source, text } = file.value;
  const other = await describeOtherKind(text, [courseFile], cli.loadFileKinds);
  if (other !== null) return badInput(cli, `expected ${courseFile.name}, ${other}, at ${source}`);
  try {
    const kind = kindOfText(text);
    if (kind === 'course') return await playCourse(cli, text, options.value);
    return await playItem(
      cli,
      /\.challenge\b/.test(name) ? 'challenge' : (kind ?? 'lesson'),
      text,
      options.value,
    );
  } catch (error) {
    return badInput(cli, `${toProblem(error).problem} of ${source}`);
  }
}

async function parseOptions(cli: Cli, given: Arguments): Promise<Checked<Options>> {
  const numbers: (number | null)[] = [];
  for (const flag of ['--replicas', '--seed', '--search', '--seeds']) {
    const number = wholeNumber(given, flag);
    if (!number.ok) return number;
    numbers.push(number.value);
  }
  const [replicas, seed, search = null, seeds = null] = numbers;
  const [flag, second] = ['--class', '--seeds', '--seed'].filter(given.has);
  if (second !== undefined) return refuse(`expected ${flag} or ${second}, found both`);
  const options = { variation: { replicas: replicas ?? undefined, seed: seed ?? undefined }, search };
  if (flag === undefined || flag === '--seed') return accept({ ...options, names: null });
  const path = given.value('--class');
  const list = path === null ? accept(null) : await readList(cli, given, path);
  if (!list.ok) return list;
  const listed = namesToTry(list.value?.students ?? []);
  const count = seeds ?? listed.length;
  if (count < 1 || count > MAX_SEEDS)
    return refuse(`expected 1 to ${groupDigits(MAX_SEEDS)} seeds, found ${groupDigits(count)}, at ${flag}`);
  return accept({ ...options, names: seeds === null ? listed : sampleNames(seeds) });
}

/** Plays the items in their order. With names, it plays only the challenges that have `seed: by name`. */
async function playCourse(cli: Cli, text: string, options: Options): Promise<number> {
  const { title, items } = readCourse(text);
  const files = items.map(({ kind, id, line, text: own }) => {
    const whole = own === null ? builtInText(cli, kind, id) : paddedText(own, line);
    if (whole === undefined) throw unknownItemError({ kind, id, line }, courseFiles(cli.root ?? '.', kind));
    return { kind, id, text: whole };
  });
  const played = files.filter(
    (file) => options.names === null || (file.kind === 'challenge' && readChallenge(file).seed === 'by name'),
  );
  if (played.length === 0) throw expectedError('a challenge with "seed: by name" in the course', undefined);
  cli.out(`${title}\n`);
  let code: number = exit.asExpected;
  for (const { kind, text } of played) {
    cli.out(`\n=== ${kind}\n`);
    code = Math.max(code, await playItem(cli, kind, text, options));
  }
  return code;
}

async function playItem(cli: Cli, kind: ItemKind, text: string, options: Options): Promise<number> {
  const { variation, search, names } = options;
  if (kind === 'challenge')
    return names === null
      ? playChallenge(cli, text, variation.seed, search ?? 0)
      : playSeeds(cli, text, names, search ?? SEARCH_TRIES);
  if (names !== null) throw expectedError('a challenge for the seeds of a class', 'a lesson');
  await printLesson(cli, text, variation);
  return exit.asExpected;
}

async function printLesson(cli: Cli, text: string, variation: Variation): Promise<void> {
  const { title, steps } = parseOutline({ id: '', text });
  cli.out(`${title}\n`);
  let number = 0;
  for await (const step of playLesson(text, variation))
    cli.out(`\n${number + 1}. ${steps[number++]?.title}\n${formatStep(step).join('\n')}\n`);
}

function formatPicture({ point = [], focus }: Shot): readonly string[] {
  const points = point.map((explanation) => `point: ${describeExplanation(explanation)}`);
  return [...points, describeDetails(focus)].flatMap((line) => (line === null ? [] : `    ${line}`));
}

function formatBeat(shot: Shot): readonly string[] {
  const { caption, to, note } = shot;
  return [`${caption} (event ${to})`, ...formatPicture(shot), ...(note === null ? [] : [note])];
}

function formatStep(step: PlayedStep): readonly string[] {
  const { before, shot, after, notes, source, question, answers, proof } = step;
  return [
    ...[...before, shot].flatMap(formatBeat),
    ...[source && `${source.title}, ${source.address}`, question?.text, proof?.title].flatMap(
      (line) => line ?? [],
    ),
    ...notes.map((text) => `  notes: ${text}`),
    ...(proof?.lines ?? []).flatMap((line, at) => [
      `  (${at + 1}) ${line.caption} (event ${line.to})`,
      ...(line.focus ? [`    ${line.focus.words}`] : []),
      ...formatPicture(line),
    ]),
    ...answers.flatMap(({ text, isRight, shot: result }) => [
      `  ${isRight ? 'right' : 'wrong'}: ${text}`,
      `    ${result.caption} (event ${result.to})`,
      ...formatPicture(result),
    ]),
    ...after.flatMap(formatBeat),
  ];
}
