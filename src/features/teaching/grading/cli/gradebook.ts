/**
 * Lists what grading changes in the gradebook, and writes the file that `--out` names. No file of the
 * teacher's is lost by that.
 */

import type { Arguments } from '../../../../cli/arguments.ts';
import { type Cli, formatWriteError } from '../../../../cli/cli.ts';
import { formatColumns } from '../../../../cli/columns.ts';
import { identifyFile } from '../../../../cli/files.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { formatCount } from '../../../../core/text/names.ts';
import type { Titled } from '../model/assignment.ts';
import type { ClassList, Student } from '../model/class/class-list.ts';
import { type ColumnChoices, findTitledColumns, NEW_COLUMN } from '../model/gradebook/column.ts';
import { fileSuffix } from '../model/gradebook/files.ts';
import { buildGradebook, type Gradebook, listItems } from '../model/gradebook/gradebook.ts';
import { type ColumnPreview, countChanges, describeChange, listMissing } from '../model/gradebook/preview.ts';
import { describeRefusal } from '../model/gradebook/question.ts';
import { limits } from '../model/limits.ts';
import { listMissingInRows } from '../model/missing/submitters.ts';
import { listSome } from '../model/names.ts';
import { type GradeRow, studentsOf } from '../model/row.ts';
import { buildRows, type GradingContext } from '../model/rows.ts';
import type { Submission } from '../model/sources/submission.ts';
import { studentWords } from '../model/summary.ts';
import type { ClassContext } from './class.ts';
import { isInput } from './inputs.ts';

const MAX_BACKUPS = 999;
const CELL_WIDTH = 60;

const REMEDIES = {
  challenge: 'name the assignment with --challenge or --course',
  column: 'choose the column to fill with --column',
  'column or new': 'choose the column to fill with --column, or add one with --column new',
  points: 'set the points for a solution with --points',
};

type Context = ClassContext & GradingContext;

/** Gives each challenge its `--column`. A single `--column new` adds every column that the file lacks. */
function chooseColumns(items: readonly Titled[], { list, chosenColumns }: Context): Checked<ColumnChoices> {
  if (list === null || chosenColumns.length === 0) return accept(new Map());
  if (chosenColumns.length === items.length)
    return accept(new Map(items.map(({ id }, at) => [id, chosenColumns[at] ?? NEW_COLUMN])));
  if (chosenColumns.length === 1 && chosenColumns[0] === NEW_COLUMN) {
    const lacking = items.filter(({ title }) => findTitledColumns(list, title).length === 0);
    return accept(new Map(lacking.map(({ id }) => [id, NEW_COLUMN])));
  }
  const titles = listSome(items.map(({ title }) => `“${title}”`));
  return refuse(`expected one --column for each challenge (${titles}), found ${chosenColumns.length}`);
}

function fillGradebook(rows: readonly GradeRow[], list: ClassList, context: Context): Checked<Gradebook> {
  const { assignment, points, missing } = context;
  const columns = chooseColumns(listItems(rows, assignment), context);
  if (!columns.ok) return columns;
  const gradebook = buildGradebook(rows, list, assignment, { points, missing, columns: columns.value });
  return gradebook.ok ? gradebook : refuse(describeRefusal(gradebook, REMEDIES));
}

/** Finds a mistake in the gradebook or its flags that does not depend on the grades. */
export function checkGradebook(
  given: Arguments,
  found: readonly Submission[],
  context: Context,
): string | null {
  const path = given.value('--gradebook');
  if (context.list === null || path === null) return null;
  const unjudged = found.map((item) => ({ ...item, challenge: undefined, grade: refuse('not judged yet') }));
  const gradebook = fillGradebook(buildRows(unjudged, context), context.list, context);
  return gradebook.ok ? null : `${path}: ${gradebook.problem}`;
}

/** Null if the flags ask for no gradebook. */
export function planGradebook(
  given: Arguments,
  rows: readonly GradeRow[],
  context: Context,
): Checked<Gradebook> | null {
  const isWanted = given.has('--out') || given.has('--gradebook');
  return isWanted && context.list !== null ? fillGradebook(rows, context.list, context) : null;
}

/** Returns the lines of the preview. Without `--out`, it writes nothing. */
export function writeGradebook(
  cli: Cli,
  given: Arguments,
  gradebook: Checked<Gradebook> | null,
  rows: readonly GradeRow[],
  context: Context,
): Checked<readonly string[]> {
  if (gradebook === null) return accept(warnAboutTable(given, rows, context));
  if (!gradebook.ok)
    return refuse(`${given.value('--gradebook') ?? given.value('--class')}: ${gradebook.problem}`);
  const { files, columns, warnings, nextStep } = gradebook.value;
  const out = given.value('--out');
  const preview = [
    ...columns.flatMap(formatPreview),
    '',
    ...warnings.map((text) => `Warning: ${text}`),
    ...warnAboutMissing(listMissing(columns), context, columns[0]?.scale.format(0)),
  ];
  if (out === null) return accept([...preview, 'Nothing was saved. Add --out FILE to save these grades.']);
  const paths = files.map((_, index) => out.replace(/(\.\w+)?$/, `${fileSuffix(index)}$1`));
  const taken = paths.find((path) => isInput(given, path));
  if (taken !== undefined) return refuse(`expected a new file, found one that is read, at ${taken}`);
  const saved: string[] = [];
  for (const [index, { bytes }] of files.entries()) {
    const sentence = saveFile(cli, paths[index] ?? out, bytes);
    if (!sentence.ok) return sentence;
    saved.push(sentence.value);
  }
  return accept([...preview, [...saved, nextStep].join(' ')]);
}

/** Returns a sentence that says what was saved. */
function saveFile(cli: Cli, path: string, bytes: Uint8Array): Checked<string> {
  const backup = backUp(cli, path, bytes);
  if (!backup.ok) return refuse(formatWriteError(backup.problem, path));
  const written = cli.writeText(path, bytes);
  if (!written.ok) return refuse(formatWriteError(written.problem, path));
  const kept = backup.value === null ? '' : `, and kept the earlier file as ${backup.value}`;
  return accept(`Saved ${path}${kept}.`);
}

/** Says who gets 0 in the table of grades, and whose points stay empty whatever the teacher chooses. */
function warnAboutTable(given: Arguments, rows: readonly GradeRow[], context: Context): readonly string[] {
  const isCsv = given.has('--csv');
  const warnings = isCsv ? warnAboutMissing(listMissingInRows(rows), context) : [];
  const inDoubt = new Set(rows.filter(({ mayHaveWork }) => mayHaveWork).flatMap(studentsOf));
  if (inDoubt.size === 0) return warnings;
  const names = listSome([...inDoubt].map(studentWords), Infinity);
  const effect = isCsv ? 'The points stay empty for' : 'Do not give 0 yet to';
  return [...warnings, `Warning: ${effect} ${names}, who may have done the work or may still finish it.`];
}

/** Names every student whose grade depends on `--missing`. */
function warnAboutMissing(students: readonly Student[], { missing }: Context, zero = '0'): readonly string[] {
  if (students.length === 0) return [];
  const subject = `${formatCount(students.length, 'student')} without a submission`;
  const verb = students.length === 1 ? 'gets' : 'get';
  const names = listSome(students.map(studentWords), Infinity);
  return missing === 'keep'
    ? [`${subject} ${verb} no new grade: ${names}. Add --missing zero to give them ${zero}.`]
    : [`${subject} ${verb} ${zero}: ${names}.`];
}

function formatPreview(column: ColumnPreview): readonly string[] {
  const { at, heading, scale, changes } = column;
  const table = changes.map((change) => {
    const cells = [studentWords(change.student), change.before || '-', change.after || '-'];
    return [...cells.map((cell) => cell.slice(0, CELL_WIDTH)), describeChange(change)];
  });
  return [
    '',
    `${at < 0 ? 'New column' : 'Column'}: “${heading}”. Maximum: ${scale.maximum ?? 'not known'}. ` +
      `A solution gets ${scale.format(scale.points)}. This changes ${countChanges(column)}.`,
    ...formatColumns([['student', 'old', 'new', 'why'], ...table]),
  ];
}

/** Copies a file that would be replaced by other content, and returns the path of the copy. */
function backUp(cli: Cli, path: string, bytes: Uint8Array): Checked<string | null> {
  if (identifyFile(path) === null) return accept(null);
  const old = cli.readBytes(path, limits.zipBytes);
  if (!old.ok) return old;
  if (old.value.length === 0 || Buffer.compare(old.value, bytes) === 0) return accept(null);
  const names = Array.from({ length: MAX_BACKUPS }, (_, at) => `${path}.backup-${at + 1}`);
  const free = names.find((name) => identifyFile(name) === null);
  if (free === undefined) return refuse(`found one that already has ${MAX_BACKUPS} backups`);
  const written = cli.writeText(free, old.value);
  return written.ok ? accept(free) : written;
}
