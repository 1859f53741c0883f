/** `grade FILE…`: replays the hand-ins of a class, or attacks its protocol files, and prints who passes. */

import type { Arguments } from '../../../../cli/arguments.ts';
import { badInput, type Cli, exit, warn } from '../../../../cli/cli.ts';
import { trialVariable } from '../../../../cli/custom/load.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { createPointsOf } from '../model/gradebook/gradebook.ts';
import { onOneLine } from '../model/reports.ts';
import { buildRows } from '../model/rows.ts';
import {
  classNotes,
  guessedAssignmentWords,
  guessedEncodingWords,
  unknownChallengeWords,
} from '../model/summary.ts';
import { collectHandIns } from '../service/collect.ts';
import { readClass } from './class.ts';
import { createCodeJudge, searchFlagNames } from './code/judge.ts';
import { serveProtocol } from './code/protocol.ts';
import { serveStage } from './code/stage.ts';
import { protocolFlags } from './flags.ts';
import { checkGradebook, planGradebook, writeGradebook } from './gradebook.ts';
import { inFile, readItems } from './inputs.ts';
import { createChallengeJudge, type Judge } from './judge.ts';
import { printFiles, printRows } from './output.ts';

const CODE_MODES = ['--stage', '--must'];
const FORMATS = ['--csv', '--json', '--gradescope'];

export async function gradeFiles(cli: Cli, given: Arguments): Promise<number> {
  const format = parseFormat(given);
  if (!format.ok) return badInput(cli, format.problem);
  const problem = modeProblem(given);
  if (problem !== null) return badInput(cli, problem);
  const isCode = CODE_MODES.some(given.has);
  if (isCode && trialVariable in process.env) {
    await (given.has('--stage') ? serveStage : serveProtocol)(given);
    return exit.asExpected;
  }
  const judge = isCode ? createCodeJudge(cli, given) : await createChallengeJudge(cli, given);
  return judge.ok ? gradeDownload(cli, given, format.value, judge.value) : badInput(cli, judge.problem);
}

/** An unreadable file is bad input, but the others are still graded. */
async function gradeDownload(
  cli: Cli,
  given: Arguments,
  format: string | undefined,
  judge: Judge,
): Promise<number> {
  cli.showStatus?.(() => 'Reading the submissions…');
  const collected = await collectHandIns(readItems(cli, given));
  const found = collected.ok ? judge.select(collected.value) : collected;
  if (!found.ok) return badInput(cli, onOneLine(found.problem));
  const ofClass = await readClass(cli, given, found.value);
  if (!ofClass.ok) return badInput(cli, onOneLine(ofClass.problem));
  const context = { ...ofClass.value, assignment: judge.findAssignment(found.value) };
  // Code takes minutes to judge, so a mistake in the gradebook is reported first.
  const mistake = CODE_MODES.some(given.has) ? checkGradebook(given, found.value, context) : null;
  if (mistake !== null) return badInput(cli, onOneLine(mistake));
  const all = await judge.judgeAll(found.value);
  const mismatches = all.flatMap(({ trial }) => (trial?.isMismatch ? trial.because : []));
  if (mismatches[0] !== undefined && !all.some(({ grade }) => grade.ok))
    return badInput(cli, onOneLine(mismatches[0]));
  for (const reason of new Set(mismatches))
    warn(cli, `Some code has no grade, because the assignment may be at fault: ${reason}.`);
  const rows = buildRows(all, context);
  const gradebook = planGradebook(given, rows, context);
  const notes = writeGradebook(cli, given, gradebook, rows, context);
  const pointsOf = createPointsOf(gradebook, context.points);
  const unknown = unknownChallengeWords(all);
  const advice = unknown === null ? [] : [`${unknown} Use --challenge or --course.`];
  const guesses = [
    guessedAssignmentWords(rows, context.assignment, 'with --challenge'),
    guessedEncodingWords(rows, context.list, 'with --encoding'),
  ];
  const trials = new Map(all.flatMap(({ source, trial }) => (trial ? [[source, trial]] : [])));
  const isByFile = trials.size > 0 && (context.list === null || format === '--gradescope');
  const lines = [
    ...context.notes,
    ...classNotes(all, rows, context),
    ...(notes.ok ? notes.value : []),
    ...advice,
    ...guesses.filter((words) => words !== null),
  ];
  (isByFile ? printFiles : printRows)(cli, format, rows, { ...context, pointsOf }, lines, trials);
  const open = rows.filter(({ outcome }) => outcome === 'needs a look');
  const problems = [
    ...open.flatMap(({ status, because, file }) => (status === 'unreadable' ? inFile(because, file) : [])),
    ...context.problems,
    ...(notes.ok ? [] : [notes.problem]),
  ];
  for (const problem of problems) badInput(cli, onOneLine(problem));
  // A student's failure is no failure of the autograder.
  if (format === '--gradescope') return exit.asExpected;
  if (problems.length > 0) return exit.badInput;
  const isAllSolved = rows.every(({ solved, outcome }) => solved || outcome === 'ignored');
  return isAllSolved && (isByFile || open.length === 0) ? exit.asExpected : exit.notAsExpected;
}

/** Challenges, stages and protocol files each have flags of their own. */
function modeProblem(given: Arguments): string | null {
  const mode = CODE_MODES.find(given.has);
  const stray = mode === undefined ? Object.keys(protocolFlags).find(given.has) : undefined;
  if (stray !== undefined)
    return (
      `expected --stage or --must, because ${stray} applies only to protocol files, ` +
      `found neither, at ${stray}`
    );
  if (mode === undefined) return null;
  const other = ['--challenge', '--course', ...(mode === '--stage' ? searchFlagNames : [])].find(given.has);
  return other ? `expected ${mode} or ${other}, found both, at ${other}` : null;
}

function parseFormat(given: Arguments): Checked<string | undefined> {
  const [format, second] = FORMATS.filter(given.has);
  if (second !== undefined) return refuse(`expected one format, found ${format} and ${second}`);
  if (format !== '--gradescope' || ['--challenge', '--course', '--must', '--stage'].some(given.has))
    return accept(format);
  return refuse('expected --challenge or --course beside --gradescope, found neither');
}
