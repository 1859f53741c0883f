/** What `grade` knows of the class: its list, the teacher's decisions and the deadline. */

import type { Arguments } from '../../../../cli/arguments.ts';
import type { Cli } from '../../../../cli/cli.ts';
import { ENCODINGS } from '../../../../core/scenario/formats/encodings.ts';
import { readNumber } from '../../../../core/scenario/formats/numbers.ts';
import { accept, type Checked, formatList, refuse, show } from '../../../../core/scenario/problem.ts';
import type { ClassList } from '../model/class/class-list.ts';
import { exactKey } from '../model/class/spelling.ts';
import { type Decision, readDecisions, resolveDecisions } from '../model/decisions.ts';
import { NEW_COLUMN } from '../model/gradebook/column.ts';
import { POINTS } from '../model/gradebook/gradebook.ts';
import { limits, sizeLimit } from '../model/limits.ts';
import type { MissingPolicy } from '../model/missing/doubts.ts';
import type { GradingContext } from '../model/rows.ts';
import type { Submission } from '../model/sources/submission.ts';
import { readTime } from '../model/sources/time.ts';
import { classListWords } from '../model/summary.ts';
import { isWorkbook, readWorkbook } from '../service/workbook.ts';
import { inFile, isInput, readUpTo } from './inputs.ts';

export interface ClassContext extends Omit<GradingContext, 'assignment'> {
  readonly points: number | undefined;
  readonly missing: MissingPolicy;
  /** The columns that `--column` names, in the order of the challenges. */
  readonly chosenColumns: readonly number[];
  readonly notes: readonly string[];
  /** The decisions that fit nothing. The class is graded without them. */
  readonly problems: readonly string[];
}

export async function readClass(
  cli: Cli,
  given: Arguments,
  found: readonly Submission[],
): Promise<Checked<ClassContext>> {
  const problem = flagProblem(given);
  if (problem !== null) return refuse(problem);
  const [time, number] = [given.value('--due'), given.value('--points')];
  const due = readTime(time ?? '');
  if (time !== null && due === undefined)
    return refuse(`expected a time such as "2026-10-01 23:59", found ${show(time)}, at --due`);
  const points = number === null ? accept(undefined) : readNumber(number, POINTS);
  if (!points.ok) return refuse(`${points.problem}, at --points`);
  const missing = given.value('--missing') ?? 'keep';
  if (missing !== 'keep' && missing !== 'zero')
    return refuse(`expected keep or zero, found ${show(missing)}, at --missing`);
  const path = given.value('--class') ?? given.value('--gradebook');
  const list = path === null ? accept(null) : await readList(cli, given, path, found);
  if (!list.ok) return list;
  const column = parseColumns(given, '--column', list.value?.headings ?? []);
  if (!column.ok) return column;
  const decisions = readDecisionsFile(cli, given.value('--decisions'));
  if (!decisions.ok) return decisions;
  const resolved = resolveDecisions(decisions.value, found, list.value?.students ?? []);
  const { students, zeros, shares, problems } = resolved;
  const notes = list.value === null ? [] : [`${path}: ${classListWords(list.value)}`];
  return accept({
    list: list.value,
    decided: students,
    zeros,
    shares,
    due,
    points: points.value,
    // A decision that matches nothing may be meant for a student who seems to have no work.
    missing: problems.length > 0 ? 'keep' : missing,
    chosenColumns: column.value ?? [],
    notes,
    problems,
  });
}

/** Each flag on the left needs one of those on the right. */
const NEEDS: Readonly<Record<string, readonly string[]>> = {
  '--column': ['--out', '--gradebook'],
  '--out': ['--gradebook', '--class'],
  '--points': ['--out', '--gradebook', '--csv', '--json', '--gradescope'],
  '--missing': ['--class', '--gradebook'],
  '--name-columns': ['--class', '--gradebook'],
  '--id-columns': ['--class', '--gradebook'],
  '--encoding': ['--class', '--gradebook'],
};

function flagProblem(given: Arguments): string | null {
  if (given.has('--class') && given.has('--gradebook'))
    return 'expected one class list, found --class and --gradebook';
  const [flag, needs] =
    Object.entries(NEEDS).find(([name, others]) => given.has(name) && !others.some(given.has)) ?? [];
  if (needs !== undefined) return `expected ${needs.join(' or ')} beside ${flag}, found nothing`;
  const out = given.value('--out');
  if (out !== null && isInput(given, out))
    return `expected a new file, found one that is read, at --out ${out}`;
  if (/\.(xlsx|ods)$/i.test(out ?? ''))
    return `expected a name that ends in .csv, because the result is CSV, found ${show(out)}, at --out`;
  const encoding = given.value('--encoding');
  if (encoding === null || ENCODINGS.includes(encoding.toLowerCase())) return null;
  return `expected one of ${ENCODINGS.join(', ')}, found ${show(encoding)}, at --encoding`;
}

/** @param found its names help to tell the list's encoding */
export async function readList(
  cli: Cli,
  given: Arguments,
  path: string,
  found: readonly Submission[] = [],
): Promise<Checked<ClassList>> {
  const refuseInFile = ({ problem }: { problem: string }) => refuse(inFile(problem, path));
  const bytes = readUpTo(cli, path, sizeLimit('a table', limits.tableBytes), 'a class list');
  if (!bytes.ok) return refuseInFile(bytes);
  const file = isWorkbook(bytes.value) ? await readWorkbook(bytes.value) : bytes;
  if (!file.ok) return refuseInFile(file);
  // The detector of encodings takes over a megabyte, and only a class list needs it.
  const { readClassList } = await import('../model/class/class-list.ts');
  const { typedWords } = await import('../model/class/guess-encoding.ts');
  const encoding = given.value('--encoding')?.toLowerCase();
  const typed = typedWords(found);
  const detected = readClassList(file.value, { encoding }, typed);
  const headings = detected.ok ? detected.value.headings : [];
  const [names, ids] = [
    parseColumns(given, '--name-columns', headings),
    parseColumns(given, '--id-columns', headings),
  ];
  if (!names.ok) return names;
  if (!ids.ok) return ids;
  const list =
    names.value || ids.value
      ? readClassList(file.value, { encoding, names: names.value, ids: ids.value }, typed)
      : detected;
  return list.ok ? list : refuseInFile(list);
}

function parseColumns(
  given: Arguments,
  flag: string,
  headings: readonly string[],
): Checked<readonly number[] | undefined> {
  const names = flag === '--column' ? given.values(flag) : given.value(flag)?.split(',').filter(Boolean);
  const indexes = names?.map((name) =>
    /^\s*\d+$/.test(name) ? Number(name) - 1 : headings.map(exactKey).indexOf(exactKey(name)),
  );
  // A heading that is not found has the index of a new column.
  const isNew = (name = ''): boolean => flag === '--column' && name.toLowerCase() === 'new';
  const isWrong = (at: number, position: number): boolean =>
    at === NEW_COLUMN ? !isNew(names?.[position]) : headings.length > 0 && at >= headings.length;
  const wrong = indexes?.findIndex(isWrong) ?? -1;
  if (wrong < 0) return accept(indexes);
  const known = headings.length === 0 ? '' : ` or one of ${formatList(headings)}`;
  return refuse(`expected the number of a column${known}, found ${show(names?.[wrong])}, at ${flag}`);
}

function readDecisionsFile(cli: Cli, path: string | null): Checked<readonly Decision[]> {
  if (path === null) return accept([]);
  const text = cli.readText(path, limits.tableBytes);
  const decisions = text.ok ? readDecisions(text.value) : refuse(`expected decisions, ${text.problem}`);
  return decisions.ok ? decisions : refuse(inFile(decisions.problem, path));
}
